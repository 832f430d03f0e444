#pragma once
// Ends the search of a fuzzer's trunk that has failed before its branch point. Every branch of it
// has that failure, so only the first one counts. See docs/design/snapshots.md.

#include <functional>

#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/sweep/sweep.hpp"

namespace ordeal::tools {

/// Wraps `sweep.run` and `sweep.take`. For each further branch of a failed trunk, `omit` is called
/// instead of `take`, with an inconclusive record. `validated` must outlive the sweep.
void omit_branches_of_failed_trunks(const ValidatedScenario& validated, SweepOptions& sweep,
                                    const std::function<void(const RunRecord&)>& omit);

}  // namespace ordeal::tools
