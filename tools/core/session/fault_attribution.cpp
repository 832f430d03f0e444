// Implements blame_faults() above the report layer, which determines the time of a failure.

#include "tools/core/sweep/fault_attribution.hpp"

#include <algorithm>

#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/crash_codes.hpp"

namespace ordeal::tools {
namespace {

bool fails_like(const RunResult& original, const RunResult& other) {
  if (original.verdict == RunVerdict::broken) {
    return other.failure && crash_cause(*other.failure) == crash_cause(*original.failure);
  }
  const CheckResult& found = *original.leading_check();
  // All properties share one code, so a property is identified by its name.
  return meets_expectation(
      {.violation = true, .violation_name = found.property ? found.name : found.code}, other);
}

void disable(const sim::FaultRecord& fault, RunOptions& options) {
  options.overrides["faults/" + fault.id + "/happens"] = "false";
}

bool precedes_failure(const sim::FaultRecord& fault, const RunResult& result) {
  return fault.began <= instant_before_failure(result) + sim::Duration(1);
}

// Returns the faults of `other` that come after the failure of `original`. A triggered fault that
// has merely been delayed is not among them.
std::vector<sim::FaultRecord> later_faults(const RunResult& original, const RunResult& other) {
  std::vector<sim::FaultRecord> later = other.faults;
  std::erase_if(later, [&](const sim::FaultRecord& fault) {
    const auto same = std::ranges::find(original.faults, fault.id, &sim::FaultRecord::id);
    return precedes_failure(same == original.faults.end() ? fault : *same, original);
  });
  return later;
}

// Returns true if the run with `options` fails like `original` without the help of later faults.
// A run may end at its failure, so each attempt can reveal more of those.
bool still_fails(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                 const RunResult& original, RunOptions options) {
  constexpr int kAttemptsMax = 3;
  for (int attempt = 0; attempt < kAttemptsMax; ++attempt) {
    const RunResult other = run_guarded(scenario, spec, options);
    if (!fails_like(original, other)) return false;
    const std::vector<sim::FaultRecord> later = later_faults(original, other);
    if (later.empty() || !precedes_failure(later.front(), other)) return true;
    for (const sim::FaultRecord& fault : later) disable(fault, options);
  }
  return false;
}

}  // namespace

std::vector<FaultAttribution> blame_faults(const Scenario& scenario,
                                           const protocols::ProtocolSpec& spec,
                                           const RunResult& result, const RunOptions& options) {
  const bool is_crash = result.has_crashed() && crash_code(*result.failure) != kStallCode;
  if (result.verdict != RunVerdict::violation && !is_crash) return {};
  std::vector<FaultAttribution> attributions;
  for (const sim::FaultRecord& fault : result.faults) {
    RunOptions without = options;
    without.keep_events = false;
    without.on_event = nullptr;
    without.list_decisions = false;
    disable(fault, without);
    attributions.push_back({fault.id, !still_fails(scenario, spec, result, without)});
  }
  return attributions;
}

}  // namespace ordeal::tools
