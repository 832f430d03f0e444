#pragma once
// The interface for building a service on Raft. protocols/algorithms/consensus/ wraps it, so that a
// service can also run on Paxos; use this header for options that only Raft has.

#include "protocols/algorithms/raft/properties.hpp"
#include "protocols/algorithms/raft/raft.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/replica.hpp"

namespace ordeal::protocols::raft {

/// Returns the options of an rsm::Replica whose log is a Raft server with `options`.
rsm::ReplicaOptions replica_options(const Options& options);

/// Reports the log of every Raft server in `world` for diagrams.
void watch_states(sim::World& world, const StateCallback& report_state);

}  // namespace ordeal::protocols::raft
