#pragma once
// Simplifies the parts of a scenario other than the number of faults, steps and overrides. Used by
// the shrinker.

#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns copies of `scenario` that each have one simplification, or an empty list if none
/// applies:
/// - no recovery phase, no final reads, or half the run time;
/// - one node or one client fewer;
/// - a fault that is never healed;
/// - a setting, the network, the disk, the clocks or the workload reset to the default;
/// - values renumbered 1, 2, 3, or clients renumbered in order of use.
std::vector<Scenario> simplifications(const Scenario& scenario,
                                      const protocols::ProtocolSpec& spec);

/// Keeps only the first `count` nodes, and removes the faults, steps and clock settings that name a
/// removed node.
void truncate_nodes(Scenario& scenario, std::size_t count);

/// Returns true if the protocol accepts `count` nodes with the settings of the scenario and of each
/// of its versions.
bool accepts_node_count(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                        std::size_t count);

}  // namespace ordeal::tools
