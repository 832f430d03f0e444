#pragma once
// Queries and edits the layout of a scenario's machines: node groups, zones and racks.

#include <array>
#include <map>
#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// A kind of failure domain, which is a set of machines that fail together.
struct DomainSpec {
  const char* key;     ///< Selects one domain in a target: "zone".
  const char* plural;  ///< Assigns machines to domains: "zones".
  std::string Placement::*of_machine;
  std::string sim::Target::*of_target;
  sim::RandomFaults::Unit unit;
};
inline constexpr DomainSpec kZone = {"zone", "zones", &Placement::zone, &sim::Target::zone,
                                     sim::RandomFaults::Unit::zone};
inline constexpr DomainSpec kRack = {"rack", "racks", &Placement::rack, &sim::Target::rack,
                                     sim::RandomFaults::Unit::rack};
inline constexpr std::array kDomainSpecs = {kZone, kRack};

/// Returns the names of the scenario's clients: c1, c2, ...
std::vector<std::string> client_names(const Scenario& scenario);

/// Returns the nodes of all groups of one kind, ordered by id.
std::vector<std::string> nodes_of_kind(const Scenario& scenario, const std::string& kind);

/// Returns the names of the nodes in a group that a scenario does not name itself: name1, name2,
/// ..., or just `name` if `count` is 1.
std::vector<std::string> default_node_names(const std::string& name, std::size_t count);

/// Returns the zone or rack of a node or client, or an empty string if it has none.
std::string domain_of(const Scenario& scenario, const DomainSpec& domain,
                      const std::string& machine);

/// Returns the machines of each zone or rack, by its name.
std::map<std::string, std::vector<std::string>> domain_members(const Scenario& scenario,
                                                               const DomainSpec& domain,
                                                               bool includes_clients);

/// Returns the latency of messages between two machines in the absence of faults.
const sim::Distribution& latency_between(const Scenario& scenario, const std::string& a,
                                         const std::string& b);

/// Returns the layout of the nodes for random fault generators.
sim::NodeLayout node_layout(const Scenario& scenario);

/// Formats the keys `zones` and `racks` of `machines`, each after `separator`. Their values are the
/// shortest lists that yield the same assignment.
std::string placement_keys(const Scenario& scenario, const std::vector<std::string>& machines,
                           const std::string& separator);

}  // namespace ordeal::tools
