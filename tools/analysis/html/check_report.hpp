#pragma once
// Formats the report that `sim check` prints for a history.

#include <cstdint>
#include <optional>
#include <string>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/registry/certify.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {

/// Relates the history of a report to the input, if the input was checked as a stream.
struct HistoryExtent {
  std::optional<std::uint64_t> operations = {};  ///< set if the history is only a sample of them
  std::optional<checkers::EventNumber> last_event = {};  ///< set if later events were not checked
  bool is_window = false;  ///< the history has only the recent operations on the violated key
};

/// Returns the full report, without the closing totals. `file` is the path as the user typed it,
/// and `format` is the format in which the file was parsed. `certification` is null if verification
/// was not requested.
std::string check_report(const Style& style, const std::string& file, const std::string& format,
                         const checkers::History& history, const checkers::Report& report,
                         const checkers::Certification* certification,
                         const HistoryExtent& extent = {});

/// Returns a one-line report, used when many files are checked.
std::string check_report_line(const Style& style, const std::string& file,
                              const checkers::History& history, const checkers::Report& report,
                              const checkers::Certification* certification,
                              const HistoryExtent& extent = {});

/// Returns the report as JSON. If the certificate was rejected, the verdict is "unknown".
Json check_json(const std::string& file, const std::string& format,
                const checkers::History& history, const checkers::Report& report,
                const checkers::Certification* certification, const HistoryExtent& extent = {});

}  // namespace ordeal::tools
