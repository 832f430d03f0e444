#pragma once
// Describes a cluster of unmodified servers: the node groups of a scenario and its client program.
// The scenario parser validates them and stores them as JSON in the protocol's settings.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/setting_spec.hpp"
#include "sim/core/time.hpp"

namespace ordeal::tools {

// The settings that hold a deployment.
inline constexpr const char* kGroupsSetting = "groups";    ///< The list under `nodes`.
inline constexpr const char* kClientSetting = "client";    ///< The program of `clients`.
inline constexpr const char* kVersionSetting = "version";  ///< A key of NodeGroup::versions.

using Arguments = std::vector<std::string>;
using Variables = std::map<std::string, std::string>;

/// A test of a server's state. Exactly one member is set.
struct Probe {
  std::string log;         ///< A POSIX extended regular expression that a log line matches.
  std::uint16_t port = 0;  ///< The server listens on this TCP port.
  Arguments command;       ///< This command, run on the node, succeeds.
};

/// The options of the recovery check; see recovery_check.hpp.
struct RecoveryOptions {
  Arguments state;  ///< Prints the state of the server on the node where it runs.
  sim::Duration after = std::chrono::hours(3);  ///< The time between the last write and the check.
  sim::Duration within = std::chrono::minutes(1);  ///< The time that replicas get to converge.
  std::string hold_back;  ///< A node that is paused throughout the workload.
  bool restarts = true;
};

/// Nodes that run the same server. All texts may contain placeholders; see expand_placeholders().
struct NodeGroup {
  std::string name;
  std::vector<std::string> nodes;  ///< `name` followed by 1, 2, ..., or `name` for a single node.
  Arguments command;
  Arguments setup;  ///< Runs before the server if the disk is empty.
  Variables environment;
  Variables files;  ///< Contents by path. They are written if the disk is empty.
  std::optional<Probe> ready;
  std::string after;  ///< The first start waits until this group is ready.
  std::map<std::string, Probe> roles;
  Variables failpoints;  ///< Regular expressions for log lines, by the name of the failpoint.
  std::map<std::string, Arguments> versions;
  /// If set, the server may exit by itself, and is started again after this delay.
  std::optional<sim::Duration> restart;
  std::string stop_signal = "SIGTERM";
  std::vector<std::string> packages;  ///< The Debian packages that provide the programs.
  std::optional<RecoveryOptions> recovery;
};

struct Deployment {
  /// REQUIRES: the scenario parser has produced `settings`.
  explicit Deployment(const protocols::Settings& settings);

  /// Returns the group of a node, by its position among all nodes.
  const NodeGroup& group_of(std::size_t node) const;

  std::vector<NodeGroup> groups;
  /// For a built-in driver, the first arguments of tools/core/cli/child_modes.hpp, up to
  /// ISOLATION.
  Arguments client_command;
  Arguments client_urls;  ///< `connect`; empty unless the clients use a built-in driver.
  Variables client_environment;
};

/// The node for which placeholders are expanded.
struct PlaceholderScope {
  std::string name;
  std::size_t id = 0;     ///< Its position among all nodes, from 0.
  std::size_t index = 1;  ///< Its position in its group or among the clients, from 1.
};

/// Replaces the placeholders in `text`, for a group `db` with the nodes db1 and db2:
///   {name} {address} {index}    of the node in `scope`; for a client, {client} is its index
///   {db2.address}               of a node
///   {db.names} {db.addresses}   of all nodes of the group, separated by commas
///   {db.name} {db.address}      of the group's node with the same index, wrapping around
///   {db.each:TEXT}              TEXT for each node of the group, separated by commas
///   {db.lines:TEXT}             likewise, on separate lines
/// Braces after `$`, and braces around anything other than a name, are left alone. `{{name}}`
/// stands for `{name}`. Throws std::invalid_argument, with the placeholder, if one is unknown.
std::string expand_placeholders(const std::string& text, const std::vector<NodeGroup>& groups,
                                const PlaceholderScope& scope);

/// Returns the signals that `stop_signal` may name, with their numbers.
const std::map<std::string, int>& stop_signals();

}  // namespace ordeal::tools
