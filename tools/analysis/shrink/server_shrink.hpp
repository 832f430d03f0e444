#pragma once
// Shrinks a run of unmodified servers. Such a run takes about a second and makes far too many
// decisions to list, so the result keeps a seed. The nodes are never changed,
// because the configuration of a server names its peers. Runs under load are shrunk likewise.

#include "tools/analysis/shrink/shrink.hpp"

namespace ordeal::tools {

/// The number of candidates after which shrink_server_run() gives up.
inline constexpr std::uint64_t kServerShrinkRunsMax = 80;

/// Returns that budget for `run`. It is larger for a twin run, whose commands are minimized first.
inline std::uint64_t slow_runs_max(const Scenario& run) {
  return kServerShrinkRunsMax * (run.server_traits().has_twin ? 4 : 1);
}

/// Replaces the random faults and thread pauses of `run` by those that occurred, and removes as
/// many of them, and steps, as possible. Then shortens the run, removes clients and rounds the
/// times. Last, with a further budget, replaces the workload by as few operations as possible.
/// Returns nullopt if the violation that `runner` looks for could not be reproduced.
std::optional<ShrinkResult> shrink_server_run(CandidateRunner& runner, const Scenario& run,
                                              const ShrinkOptions& options);

/// Like shrink_server_run(), for a failure that needs the scenario's load or exceeds a limit. Keeps
/// the seed, the cluster and the workload, and removes faults, steps and bursts. Shortens the run
/// unless that would change the meaning of a figure (see FailureCause::admits()).
std::optional<ShrinkResult> shrink_under_load(CandidateRunner& runner, const Scenario& run,
                                              const ShrinkOptions& options);

}  // namespace ordeal::tools
