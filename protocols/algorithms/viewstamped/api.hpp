#pragma once
// The interface for building a service on Viewstamped Replication. protocols/algorithms/consensus/
// wraps it, so that a service can also run on Raft and Multi-Paxos.

#include "protocols/algorithms/viewstamped/replica.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/replica.hpp"

namespace ordeal::protocols::viewstamped {

/// Returns the options of an rsm::Replica whose log is a Replica with `options`.
rsm::ReplicaOptions replica_options(const Options& options);

/// Returns the properties of the group that runs in `component`, which may be empty:
/// - `one-command-per-op`: all replicas execute the same command under an operation number.
/// - `view-has-committed-ops`: the log of a view is no shorter than what earlier views committed.
/// - `view-promise-is-kept`: a replica that sent DoViewChange never returns to an earlier view.
/// - `all-replicas-execute` (eventually): every running replica recovers and catches up.
/// - `view-changed`, `state-transferred`, `log-recovered`, `checkpoint-restored` (sometimes).
std::unique_ptr<Properties> make_properties(sim::World& world, const Options& options,
                                            const std::string& component);

/// Reports the end of the log of every replica in `world` for diagrams.
void watch_states(sim::World& world, const StateCallback& report_state);

}  // namespace ordeal::protocols::viewstamped
