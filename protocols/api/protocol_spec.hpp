#pragma once
// Defines `ProtocolSpec`, the specification of a protocol: everything the harness needs in order to
// run it. Built-in protocols are listed in protocols/registry.cpp; users can supply their own list
// in their main().

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "protocols/api/admin_commands.hpp"
#include "protocols/api/availability.hpp"
#include "protocols/api/catalog.hpp"
#include "protocols/api/client.hpp"
#include "protocols/api/cluster.hpp"
#include "protocols/api/diagrams.hpp"
#include "protocols/api/property.hpp"
#include "protocols/api/setting_spec.hpp"
#include "protocols/api/vocabulary.hpp"

namespace ordeal::protocols {

struct FuzzSpec;

/// The specification of one protocol: its metadata, and the factories for its nodes, clients and
/// properties. See simple_protocol.hpp for a shortcut.
struct ProtocolSpec {
  std::string name;                   ///< The name used in scenarios, e.g. "raft".
  std::string about;                  ///< A one-line description.
  std::string paper;                  ///< Citation of the algorithm's source.
  std::vector<SettingSpec> settings;  ///< See settings.hpp.
  std::vector<VariantSpec> variants;  ///< See variant.hpp.
  /// Validates the combination of settings for a cluster of `nodes` nodes. Returns an error
  /// message, or an empty string if it is valid. If null, all combinations are valid.
  std::function<std::string(const Settings&, std::size_t nodes)> validate_settings;

  /// The kinds of machine, if there are several. The first is the main group, whose size is
  /// `nodes.count` in a scenario and `nodes` in the callbacks.
  std::vector<NodeGroupSpec> groups;
  /// True if the protocol requires FIFO links. Links are then FIFO unless the scenario specifies
  /// otherwise.
  bool needs_fifo = false;

  /// Returns the program factory for `node`. Called again for each version of the program, with
  /// that version's variant and settings.
  std::function<std::shared_ptr<const sim::ProgramFactory>(const Cluster&, sim::NodeId node)> boot;
  /// Adds and starts nodes that belong to the test harness, which faults do not target. A machine
  /// of the protocol belongs in `groups` instead. Null if there are none.
  std::function<void(const Cluster&)> add_auxiliary_nodes;
  /// Creates the client for the logical process `process`, running on `machine`. Null if the
  /// protocol has no clients.
  std::function<std::unique_ptr<Client>(const Cluster&, sim::Node& machine, ProcessNumber process,
                                        const ClientOptions&)>
      client;
  /// Creates the properties to check during a run. May be null.
  std::function<std::unique_ptr<Properties>(const Cluster&)> properties;
  /// Returns the settings, workloads and faults that `sim fuzz` may draw; see fuzz_spec.hpp. If
  /// null, `sim fuzz` derives them from the other members.
  FuzzSpec (*fuzz)() = nullptr;

  ClientSupport clients;
  Vocabulary vocabulary;
  AdminCommands admin;
  Availability availability;
  Diagrams diagrams;
};

/// Returns the prerequisites of `name`: a setting, a variant or "workload KIND".
std::vector<Prerequisite> prerequisites_of(const ProtocolSpec& spec, const std::string& name);

/// Filters `names`, a list of message types or failpoints, to those that can occur with `settings`
/// and without admin commands (see Vocabulary::conditional_names).
std::vector<std::string> names_enabled_by(const ProtocolSpec& spec, const Settings& settings,
                                          std::vector<std::string> names);

}  // namespace ordeal::protocols
