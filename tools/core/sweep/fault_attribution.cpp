#include "tools/core/sweep/fault_attribution.hpp"

#include "tools/core/crash/guarded_run.hpp"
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
    without.overrides["faults/" + fault.id + "/happens"] = "false";
    attributions.push_back({fault.id, !fails_like(result, run_guarded(scenario, spec, without))});
  }
  return attributions;
}

}  // namespace ordeal::tools
