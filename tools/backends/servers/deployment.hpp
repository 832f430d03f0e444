#pragma once
// Describes a cluster of unmodified servers: the node groups of a scenario and its client program.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/core/time.hpp"

namespace ordeal::tools {

using Arguments = std::vector<std::string>;
using Variables = std::map<std::string, std::string>;

/// The keys of a map that the scenario states. The others have their defaults, and are not printed.
using StatedKeySet = std::set<std::string>;

/// A map of the scenario. Runs visit it in sorted order, but it is printed in the order of the
/// file.
template <class T>
struct ListedMap : std::map<std::string, T> {
  std::vector<std::string> order;
};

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
  StatedKeySet stated;
};

/// Nodes that run the same server. All texts may contain placeholders; see expand_placeholders().
struct NodeGroup {
  std::string name;
  std::vector<std::string> nodes;  ///< `name` followed by 1, 2, ..., or `name` for a single node.
  Arguments command;
  Arguments setup;  ///< Runs before the server if the disk is empty.
  ListedMap<std::string> environment;
  ListedMap<std::string> files;  ///< Contents by path. They are written if the disk is empty.
  std::optional<Probe> ready;
  std::string after;  ///< The first start waits until this group is ready.
  ListedMap<Probe> roles;
  ListedMap<std::string> failpoints;  ///< Regular expressions for log lines, by name.
  ListedMap<Arguments> versions;
  /// If set, the server may exit by itself, and is started again after this delay.
  std::optional<sim::Duration> restart;
  std::string stop_signal = "SIGTERM";
  std::vector<std::string> packages;  ///< The Debian packages that provide the programs.
  std::optional<RecoveryOptions> recovery;
  StatedKeySet stated;
};

/// The program that each client runs. It has either a command or URLs, unless there are no clients.
struct ClientProgram {
  Arguments command;
  Arguments urls;  ///< `connect`, for a built-in driver.
  std::string isolation = "default";
  ListedMap<std::string> environment;
  StatedKeySet stated;
};

struct Deployment {
  /// Returns the group of a node, by its position among all nodes.
  const NodeGroup& group_of(std::size_t node) const;

  std::vector<NodeGroup> groups;
  ClientProgram client;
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
