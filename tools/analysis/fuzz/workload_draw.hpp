#pragma once
// Draws the rate, the operation mix and the numeric parameters of a fuzzed scenario's workload, and
// the operator's requests.

#include <string>
#include <vector>

#include "tools/analysis/fuzz/chooser.hpp"
#include "tools/analysis/fuzz/fuzz_template.hpp"

namespace ordeal::tools {

/// Changes the parts of `scenario.workload` that `base` does not fix, within the restrictions of
/// `declared`. The current mix may be kept only if `is_mix_valid` is set.
/// REQUIRES: the workload's kind, the clients and the run time have been drawn.
void draw_workload(const Chooser& choose, const FuzzTemplate& base,
                   const protocols::FuzzWorkload& declared, bool is_mix_valid, Scenario& scenario);

/// Replaces `scenario.steps`, the operator's requests to external programs, with a random series of
/// them. REQUIRES: there is at least one, and the run time has been drawn.
void draw_requests(const Chooser& choose, Scenario& scenario);

}  // namespace ordeal::tools
