#pragma once
// Defines the kinds of machine that a protocol declares, and the cluster of one run.

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "protocols/api/setting_spec.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols {

/// Declares a kind of machine in a protocol that has several, such as Kafka's brokers and
/// controllers. A scenario has one node group of each kind.
struct NodeGroupSpec {
  std::string name;  ///< E.g. "controller". Its nodes are controller1, controller2, ... by default.
  std::string about;
  std::size_t default_count = 3;  ///< The size if the scenario does not mention the group.
  std::size_t count_max = 1000;
  /// Returns the number of healthy nodes, of `nodes` in this group, that the protocol needs to stay
  /// available. If null, all are needed. The main group uses Availability::min_healthy_nodes.
  std::size_t (*min_healthy_nodes)(const Settings&, std::size_t nodes) = nullptr;
};

/// The cluster of one run, as passed to the callbacks of `ProtocolSpec`.
struct Cluster {
  sim::World& world;
  std::vector<sim::NodeId> nodes;  ///< The nodes of the main group: n1, n2, and so on.
  std::string variant;             ///< The broken variant, or empty for the correct protocol.
  Settings settings;               ///< Already validated against ProtocolSpec::settings.
  /// Storage in which ProtocolSpec::boot may keep per-node state, other than the disk, that all
  /// versions of the node's program share.
  mutable std::map<sim::NodeId, std::shared_ptr<const void>> shared_by_versions = {};
  /// The nodes of each of ProtocolSpec::groups, by its name.
  std::map<std::string, std::vector<sim::NodeId>> groups = {};
  /// For ProtocolSpec::boot: the name of the scenario's software version; empty for the default.
  std::string version = {};

  /// Returns the nodes of a group. REQUIRES: ProtocolSpec::groups declares `name`.
  const std::vector<sim::NodeId>& group(const std::string& name) const;
  /// Returns true if `node` belongs to the group `name`. REQUIRES: as for group().
  bool is_in(const std::string& name, sim::NodeId node) const;
  /// Returns the nodes of all groups, sorted by id. Clients are not included.
  std::vector<sim::NodeId> all_nodes() const;
};

}  // namespace ordeal::protocols
