#pragma once
// Provides small checked histories for the tests of diagrams.

#include <cstdint>
#include <string>
#include <string_view>

#include "checkers/history/history.hpp"
#include "checkers/registry/registry.hpp"
#include "tools/analysis/html/history_report.hpp"

namespace diagram_test {

/// A history with one correct read and one stale read, whose value was overwritten before it began.
extern const char* const kStale;
/// A write skew: two transactions each miss the other's append, and a third sees both.
extern const char* const kSkew;

/// A history together with its checker report.
struct Evaluated {
  ordeal::checkers::History history;
  ordeal::checkers::Report report;
  ordeal::checkers::Certification certification;  ///< empty unless requested

  ordeal::tools::CheckedHistory evaluated() const { return {history, report, &certification}; }
  /// Returns the HTML report, with `file` as the name of the history file.
  std::string html(const std::string& file = "history.edn") const;
};

/// Parses `text` as `sim check` would and checks it. If `checker` is empty, selects a checker that
/// fits the history.
Evaluated evaluate_text(const std::string& text, std::string_view checker = "",
                        const ordeal::checkers::CheckOptions& options = {}, bool certified = false);
Evaluated evaluate(ordeal::checkers::History history, std::string_view checker = "",
                   ordeal::checkers::CheckOptions options = {}, bool certified = false);

/// Configures busy_registers().
struct BusyOptions {
  std::uint64_t operations = 1'000;
  std::uint64_t clients = 10;
  std::uint64_t keys = 1;
  std::uint64_t seed = 1;
  bool stale = false;  ///< a read near the end returns the first value written
  std::uint64_t crash_per_mille = 0;
};

/// Returns a history of continuously busy clients on correct registers. Every write has a unique
/// value.
ordeal::checkers::History busy_registers(const BusyOptions& busy);

/// Checks that all HTML tags are closed and properly nested, all attributes are quoted and all ids
/// are unique. Skips scripts and styles. Returns an error message, or an empty string on success.
std::string markup_problem(const std::string& page);

/// Returns the number of occurrences of `part` in `text`.
std::size_t count_in(const std::string& text, std::string_view part);
bool contains(const std::string& text, std::string_view part);

}  // namespace diagram_test
