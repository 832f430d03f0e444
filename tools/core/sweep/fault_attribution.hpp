#pragma once
// Finds the faults that a failure needs, by repeating the run without some of them.

#include <set>
#include <string>
#include <vector>

#include "tools/core/sweep/reproducer.hpp"

namespace ordeal::tools {

enum class FaultNeed : std::uint8_t {
  needed,       ///< The failure vanishes without this fault.
  alternative,  ///< Other faults can take its place, but the failure needs some of them.
  not_needed,
  undecided,  ///< See Recurrence::undecided.
};

struct FaultAttribution {
  std::string id;
  FaultNeed need = FaultNeed::undecided;
};

/// Returns the part that each fault of `original` has in its leading failure. Takes one run per
/// fault, and more if there are alternatives. Returns an empty list if the failure is neither a
/// violation nor a crash, or if it is a stall, which would take too long.
std::vector<FaultAttribution> blame_faults(const Reproducer& reproducer, const RunRecord& original);

/// Stores the result of blame_faults() in `record.faults`.
void add_attributions(const std::vector<FaultAttribution>& attributions, RunRecord& record);

/// Repeats `original` without any fault of `kinds`, and adds those faults to `variation`.
Recurrence run_without_kinds(const Reproducer& reproducer, const RunRecord& original,
                             const std::set<std::string>& kinds, Variation& variation);

/// Repeats the run, which had `options`, for each failure that is known only if it needs a kind of
/// fault. If this control run has a new failure and `result` has none, it replaces `result`, and
/// ChoiceResult::control_overrides is set. Otherwise, a failure that recurs is no longer marked as
/// known.
void confirm_known_failures(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                            const RunOptions& options, RunResult& result);

}  // namespace ordeal::tools
