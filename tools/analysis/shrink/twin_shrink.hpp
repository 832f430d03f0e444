#pragma once
// Shrinks a twin run. Its single client is sequential, so its workload can become a script.

#include "tools/analysis/shrink/shrink.hpp"

namespace ordeal::tools {

/// Like shrink_server_run(), but first replaces the workload by steps, which are then removed like
/// any others. Keeps the workload if the steps do not reproduce the violation.
std::optional<ShrinkResult> shrink_twin_run(CandidateRunner& runner, const Scenario& run,
                                            ShrinkOptions options);

}  // namespace ordeal::tools
