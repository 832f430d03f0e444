#pragma once
// Formats the report that `sim run` prints for one run: about three lines for a pass, and a full
// report otherwise. The verdict comes first. The caller prints the closing line with the totals.

#include <cstdint>
#include <string>
#include <vector>

#include "tools/core/run/run.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/sweep/fault_attribution.hpp"

namespace ordeal::tools {

/// A follow-up command suggested at the end of a report.
struct NextCommand {
  std::string purpose;  ///< For example, "replay".
  std::string command;
};

/// The inputs of a report. The referenced objects are borrowed and are not retained.
struct RunReportInput {
  const Style& style;
  const Scenario& scenario;
  const RunResult& result;
  const RunRecord& record;  ///< Record of `result`, with wall-clock time set.
  /// Empty if fault necessity was not analyzed.
  const std::vector<FaultAttribution>& attributions;
  const std::vector<NextCommand>& commands;
  std::string counterexample;  ///< Description of the minimal counterexample; may be empty.
};

/// Returns the headline: verdict, seed, simulated and wall-clock time, counts and digest. Wraps to
/// a second line if necessary.
std::string header_text(const Style& style, const Scenario& scenario, const RunRecord& record);

/// Returns the full report, which ends in a newline. It is at most 100 columns wide and about 40
/// lines long.
std::string run_report(const RunReportInput& input);

/// Returns the record's warnings as "warning[EVD001]: ..." lines, or an empty string if it has
/// none.
std::string warnings_text(const Style& style, const RunRecord& record);

/// Describes an expectation, such as "expected violation LIN001" or "expected a violation".
std::string expectation_text(const Expectation& expectation);

/// Returns the warning that `known` has matched no failure of `runs` runs.
std::string unmatched_text(const KnownFailure& known, std::uint64_t runs);

/// Returns "known (REASON): " and `description`, for a failure that `scenario` lists as known.
std::string known_failure_text(const Scenario& scenario, const FailureKey& key,
                               const std::string& description);

/// Returns a line that names the checks without evidence, or an empty string if there are none.
std::string not_evaluated_line(const Style& style, const std::vector<std::string>& names);

}  // namespace ordeal::tools
