#pragma once
// A protocol promises to serve while enough of its nodes are up and connected. This finds such
// nodes from the faults of the run alone, so it works for every protocol.

#include <cstddef>
#include <vector>

#include "sim/faults/plan.hpp"
#include "tools/run/run.hpp"

namespace ordeal::tools {

/// What faults could befall: `nodes` machines of the protocol, whose ids come first, and clients.
struct Machines {
  std::size_t nodes = 0;
  std::size_t all = 0;
};

/// Returns nodes that are whole from `begin` to `end`: no fault touches one of them, a link between
/// two of them, or a link between one of them and a client. It is mostly the largest such set. A
/// fault touches its victims until it is mended, and for ever if it never is. The result is empty
/// if a fault touches a client: what that one waits for says little about the nodes.
std::vector<sim::NodeId> whole_nodes(const std::vector<sim::FaultRecord>& faults,
                                     const Machines& machines, sim::Time begin, sim::Time end);

/// Returns a fault that breaks the protocol's leader condition between `begin` and `end`: a gray
/// failure of a node while it has one of the condition's roles. Returns null if there is none.
const sim::FaultRecord* gray_failure_of_leader(const RunResult& result, sim::Time begin,
                                               sim::Time end);

}  // namespace ordeal::tools
