#pragma once
// Implements the check `cost`: limits on the messages, bytes and latency of a run. The figures are
// defined in docs/reference/scenario.md, section "Cost".

#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

inline constexpr const char* kCostCode = "CST001";  ///< a figure exceeds its limit

/// The comparison of a figure with its limit, for `cost` and the load checks.
struct Measurement {
  RunVerdict verdict = RunVerdict::pass;
  std::string text;  ///< for a pass, a summary such as "7 <= 8"; otherwise the reason
  std::optional<std::int64_t> figure = {};
  bool is_lower_bound = false;
  std::string short_text = {};  ///< see CheckResult::short_title

  static Measurement unknown(const std::string& reason) {
    return {RunVerdict::inconclusive, reason};
  }
  static Measurement violation(const std::string& reason, const std::string& details,
                               std::optional<std::int64_t> measured = {}, bool is_bound = false) {
    return {RunVerdict::violation, reason + ": " + details, measured, is_bound, reason};
  }
};

/// Returns `measurement` as the result of `check`. `code` is the code of a violation.
CheckResult result_of_limit(const Check& check, std::string_view code, Measurement measurement);

/// Adds `event` to `traffic` if it is the sending of a message from one server to another. The
/// servers are the nodes whose ids are below `server_count`.
void count_traffic(const sim::TraceEvent& event, std::size_t server_count, Traffic& traffic);

/// Compares one figure of a finished run with its limit. The result is inconclusive if the run has
/// no sample for the figure.
/// REQUIRES: `check` is a CostCheck, and `result` comes from a run of `scenario`.
CheckResult check_cost(const Scenario& scenario, const Check& check, const RunResult& result);

/// Returns all figures of a finished run as a section of its report.
protocols::Diagnostic cost_report(const Scenario& scenario, const RunResult& result);

}  // namespace ordeal::tools
