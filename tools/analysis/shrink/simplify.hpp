#pragma once
// Simplifies the parts of a scenario other than the number of faults, steps and overrides. Used by
// the shrinker.

#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns copies of `scenario` that each have one simplification, or an empty list if none
/// applies:
/// - no recovery phase, no final reads, no workload beside the script, or half the run time;
/// - one node fewer in a group, or one client fewer;
/// - no zones and racks;
/// - a fault that is never healed;
/// - the network, the disk, the clocks or the workload reset to the default;
/// - values renumbered 1, 2, 3, or clients renumbered in order of use.
std::vector<Scenario> simplifications(const Scenario& scenario,
                                      const protocols::ProtocolSpec& spec);

/// Returns false if the protocol rejects the settings of `scenario`, or of one of its versions, for
/// a cluster of that size.
bool has_valid_settings(const Scenario& scenario, const protocols::ProtocolSpec& spec);

/// Returns `scenario` with at most `count` nodes of each kind of machine, as far as the protocol
/// accepts that. Every node group keeps a node. Faults, steps and clock settings that name a
/// removed node, zone or rack are removed too.
Scenario with_at_most_nodes(Scenario scenario, const protocols::ProtocolSpec& spec,
                            std::size_t count);

}  // namespace ordeal::tools
