#pragma once
// Copies what the components of a finished run have recorded into its RunResult.

#include "tools/core/run/run.hpp"
#include "tools/core/run/workload.hpp"

namespace ordeal::tools {

/// Copies the digest, the length, the failpoints and the number of system calls of the run.
void collect_world(sim::World& world, RunResult& result);

/// Moves the history and the request log out of `workload`, and copies its counts. Call once.
void collect_workload(WorkloadDriver& workload, RunResult& result);

/// Copies the properties with their diagnostics, logs and warnings.
void collect_properties(protocols::Properties& properties, bool had_time_to_converge,
                        RunResult& result);

/// Adds a warning for each message type that a node received but has no handler for.
/// REQUIRES: `result` has the names of the nodes.
void warn_of_unhandled(const sim::World& world, RunResult& result);

/// Adds a warning for each damaged file that stopped a node.
/// REQUIRES: `result.node_names` is set.
void warn_of_damage(const sim::World& world, RunResult& result);

/// Adds the roles and the log patterns of the nodes to `observed` as they occur.
/// REQUIRES: the arguments outlive the run.
void watch_cluster(sim::World& world, const Scenario& scenario, ClusterResult& observed);

/// Adds the recorded decisions, and the overrides that were unused or invalid.
void collect_decisions(const sim::Decisions& decisions, RunResult& result);

/// Returns the number of system calls of all traced programs so far.
std::uint64_t count_system_calls(sim::World& world);

}  // namespace ordeal::tools
