#pragma once
// Finds the healthy nodes for the liveness check: a protocol must serve requests while enough of
// its nodes are up and connected. Only the run's fault records are used, so this works for every
// protocol.

#include <cstddef>
#include <vector>

#include "sim/faults/plan.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// The machines that faults can affect. Of `all` machines, the first `nodes` ids are protocol nodes
/// and the rest are clients.
struct ClusterSize {
  std::size_t nodes = 0;
  std::size_t all = 0;
};

/// Returns the number of healthy nodes that the protocol needs of each kind of machine.
std::vector<NodesNeeded> nodes_needed_by(const protocols::ProtocolSpec& spec,
                                         const protocols::Cluster& cluster);

/// Returns true if `healthy` has enough nodes of every kind.
bool are_enough(const std::vector<sim::NodeId>& healthy, const std::vector<NodesNeeded>& needed);

/// Returns a set of nodes that are healthy from `begin` to `end`: no fault affects any of them, a
/// link between two of them, or a link between one of them and a client. The search is greedy, so
/// the set is usually but not always the largest. A fault affects its targets until it is healed,
/// or forever if it never is. Returns an empty set if a fault affects a client, because that
/// client's waiting time says little about the nodes.
std::vector<sim::NodeId> healthy_nodes(const std::vector<sim::FaultRecord>& faults,
                                       const ClusterSize& machines, sim::Time begin, sim::Time end);

/// Returns a fault that breaks the protocol's leader condition between `begin` and `end`: a gray
/// failure of a node while it has one of the condition's roles. Returns null if there is none.
const sim::FaultRecord* gray_failure_of_leader(const RunResult& result, sim::Time begin,
                                               sim::Time end);

}  // namespace ordeal::tools
