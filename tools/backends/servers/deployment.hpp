#pragma once
// Describes a cluster of unmodified servers: the node groups of a scenario and its client program.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/core/time.hpp"
#include "tools/backends/containers/image.hpp"
#include "tools/backends/servers/control_facts.hpp"

namespace ordeal::tools {

/// The path of the project on each node.
inline constexpr const char* kProjectFolder = "/project";
/// The name of the node that runs the tests.
inline constexpr const char* kTestRunner = "test-runner";
/// The value of `image` that selects the host's files.
inline constexpr const char* kHostImage = "host";

inline constexpr std::size_t kGroupSizeMax = 100;

using Arguments = std::vector<std::string>;
using Variables = std::map<std::string, std::string>;

/// The keys of a map that the scenario states. The others have their defaults, and are not printed.
using StatedKeySet = std::set<std::string>;

/// A map of the scenario. Runs visit it in sorted order, but it is printed in the order of the
/// file.
template <class T>
struct ListedMap : std::map<std::string, T> {
  void set(const std::string& key, T value) {
    if (this->insert_or_assign(key, std::move(value)).second) order.push_back(key);
  }

  std::vector<std::string> order;
};

/// A test of a server's state. Either `log` is set, or one or both of the others.
struct Probe {
  std::string log;         ///< A POSIX extended regular expression that a log line matches.
  std::uint16_t port = 0;  ///< The server listens on this TCP port.
  Arguments command;       ///< This command, run on the node, succeeds.
};

/// The options of the comparison of replicas; see replica_phase.cpp.
struct ReplicaOptions {
  Arguments state;  ///< Prints the state of the replica on the node where it runs.
  std::optional<sim::Duration> every;              ///< The time between comparisons during the run.
  sim::Duration within = std::chrono::minutes(1);  ///< The time that replicas get to converge.
  /// The time between the last write and the recovery check, if there is one; see
  /// recovery_phase.cpp. The next two options belong to that check.
  std::optional<sim::Duration> after;
  std::string hold_back;  ///< A node that is paused throughout the workload.
  bool restarts = true;
  StatedKeySet stated;
};

/// The steps by which a removed member returns with an empty disk; see operator_phase.cpp.
struct RejoinOptions {
  Arguments add;                       ///< Runs before the server starts.
  ListedMap<std::string> environment;  ///< Overrides the group's variables from then on.
  Arguments promote;                   ///< Runs once the server is ready.
  StatedKeySet stated;
};

/// An item of `commands`; see operator_phase.cpp.
struct OperatorCommand {
  Arguments command;
  bool restarts = false;  ///< The server is restarted after the command has succeeded.
  std::optional<RejoinOptions> rejoin;  ///< Set if the command removes its node from the cluster.
};

/// An item of `volumes`.
struct VolumeSpec {
  bool is_of_host() const { return source.find_first_of("./~") == 0; }
  std::string text() const;

  /// A path of the host, which begins with ".", "/" or "~"; the name of a volume; or empty.
  std::string source;
  std::string target;
  bool is_read_only = false;
};

/// An item of `ports`.
struct PortSpec {
  std::string text() const { return std::to_string(published) + ':' + std::to_string(target); }

  std::uint16_t published = 0;
  std::uint16_t target = 0;
};

/// Nodes that run the same server. All texts may contain placeholders; see expand_placeholders().
struct NodeGroup {
  /// Names the nodes `name` followed by 1, 2, ..., `count`.
  void set_size(std::size_t count);
  /// Returns the entry point followed by `arguments`, with the defaults of the image, as in Docker.
  Arguments command_line(const Arguments& arguments) const;
  /// Returns the command lines that phases run on these nodes. Their files are made visible there,
  /// hashed and relocated.
  std::vector<Arguments*> phase_commands();
  bool has_recovery_check() const { return replicas && replicas->after; }
  /// Returns true if the run ends with a comparison of these replicas, other than a recovery check.
  bool has_final_comparison() const { return replicas && !replicas->after; }

  std::string name;
  std::vector<std::string> nodes;  ///< `name` followed by 1, 2, ..., or `name` for a single node.
  Arguments command;
  Arguments entrypoint;
  Arguments setup;  ///< Runs before the server if the disk is empty.
  ListedMap<std::string> environment;
  ListedMap<std::string> files;  ///< Contents by path. They are written if the disk is empty.
  std::optional<Probe> ready;
  Arguments after;            ///< The first start waits until these groups are ready.
  bool runs_once = false;     ///< The group is ready when its command has succeeded.
  bool is_auxiliary = false;  ///< Counts only if it is stated; see client_contacts.hpp.
  ListedMap<Probe> roles;
  ListedMap<std::string> failpoints;  ///< Regular expressions for log lines, by name.
  ListedMap<Arguments> versions;
  /// If set, the server may exit by itself, and is started again after this delay.
  std::optional<sim::Duration> restart;
  bool restarts_after_success = true;  ///< False for a compose file's policy `on-failure`.
  std::string stop_signal = "SIGTERM";
  std::vector<std::string> packages;  ///< The Debian packages that provide the programs.
  std::optional<ReplicaOptions> replicas;
  ListedMap<OperatorCommand> commands;
  std::string image;  ///< See load_image(). Empty or kHostImage for the host's files.
  std::shared_ptr<const Image> unpacked_image;
  std::string user;
  Account account;  ///< The result for `user`, or for the image's own.
  std::string working_folder;
  std::vector<VolumeSpec> volumes;
  std::vector<PortSpec> ports;
  Arguments aliases;        ///< More host names.
  std::string path_prefix;  ///< A Dockerfile's own folders of programs, each followed by a colon.
  StatedKeySet stated;
};

/// The section `tests`; see test_runner.hpp.
struct TestPlan {
  std::vector<Arguments> first, parallel, once, finally;
  std::string template_folder;  ///< Relative to the project, or a path on the nodes.
  bool waits_for_setup = false;
  sim::Duration every = std::chrono::seconds(1);
  sim::Duration timeout = std::chrono::minutes(10);
  bool may_fail = false;
  std::string service;
  NodeGroup runner;  ///< The keys of the node kTestRunner. Its `stated` covers the whole section.
};

/// The program that each client runs. It has either a command or URLs, unless there are no clients.
struct ClientProgram {
  Arguments command;
  Arguments urls;  ///< `connect`, for a built-in driver.
  std::string isolation = "default";
  ListedMap<std::string> environment;
  StatedKeySet stated;
};

/// The key `clients.twin`; see twin_check.hpp.
struct TwinOptions {
  Arguments groups;      ///< The node groups of the twin. The others are the original.
  ClientProgram client;  ///< The keys that differ from the original's; see twin_program().
  /// Regular expressions for parts of responses, by a regular expression for their commands.
  ListedMap<std::string> masks;
  sim::Duration tick = std::chrono::milliseconds(1);  ///< Commands are sent at multiples of this.
};

struct Deployment {
  /// Returns the group of a node, by its position among all nodes.
  const NodeGroup& group_of(std::size_t node) const;
  std::size_t server_count() const;
  /// Returns true if any group has one.
  bool has_final_comparison() const;

  std::vector<NodeGroup> groups;
  ClientProgram client;
  std::optional<TwinOptions> twin;
  std::optional<TestPlan> tests;
  /// Folders of the host, of which at most one is set. Like all paths of the host in a deployment,
  /// they are absolute or relative to the working directory.
  std::string project, source_root;
  /// The compose file, if any. Its services are the first groups. A printed scenario names it, and
  /// has only the keys that override each service. A regression thus follows changes to that file,
  /// and holds no secrets from its variables.
  std::string compose;
  std::vector<NodeGroup> service_overrides;
  ControlOptions control;  ///< Empty, except in a control run.
};

/// Returns `deployment` with a last group for the node kTestRunner, if it has tests.
Deployment with_test_runner(Deployment deployment);

/// Returns the client program of the twin, with the original's values for the keys that it omits.
/// REQUIRES: `deployment` has a twin.
ClientProgram twin_program(const Deployment& deployment);

/// The node for which placeholders are expanded.
struct PlaceholderScope {
  std::string name;
  std::size_t id = 0;     ///< Its position among all nodes, from 0.
  std::size_t index = 1;  ///< Its position in its group or among the clients, from 1.
  const Variables* settings = nullptr;
};

/// Replaces the placeholders in `text`, for a group `db` with the nodes db1 and db2:
///   {name} {address} {index}    of the node in `scope`; for a client, {client} is its index
///   {settings.NAME}             a setting of the run
///   {db2.address}               of a node
///   {db.names} {db.addresses}   of all nodes of the group, separated by commas
///   {db.name} {db.address}      of the group's node with the same index, wrapping around
///   {db.each:TEXT}              TEXT for each node of the group, separated by commas
///   {db.lines:TEXT}             likewise, on separate lines
/// Braces after `$`, and braces around anything other than a name, are left alone. `{{name}}`
/// stands for `{name}`, and `{lbrace}` for a brace. Throws std::invalid_argument, with the
/// placeholder, if one is unknown.
std::string expand_placeholders(const std::string& text, const std::vector<NodeGroup>& groups,
                                const PlaceholderScope& scope);

/// Returns `text` escaped so that expand_placeholders() replaces the placeholders that `expand`
/// accepts and changes nothing else, not even "{{name}}". `expand` throws as that function does.
std::string escape_other_braces(const std::string& text,
                                const std::function<void(const std::string&)>& expand);

/// Returns the signals that `stop_signal` may name, with their numbers.
const std::map<std::string, int>& stop_signals();

}  // namespace ordeal::tools
