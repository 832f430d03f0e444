#pragma once
// Defines `ProtocolSpec`, the specification of a protocol: everything the harness needs in order to
// run it. Built-in protocols are listed in protocols/registry.cpp; users can supply their own list
// in their main().

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/catalog.hpp"
#include "protocols/api/client.hpp"
#include "protocols/api/property.hpp"
#include "protocols/api/setting_spec.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols {

/// Declares a broken variant: the protocol with one rule deliberately omitted.
struct VariantSpec {
  std::string name;   ///< E.g. "read_without_heartbeat".
  std::string about;  ///< Describes the omitted rule and the consequence.
};

/// Declares one argument of an admin command.
struct CommandArgSpec {
  std::string name;  ///< E.g. "at".
  /// The type of the value: "node" (a node name in the scenario), "text", or a list of alternatives
  /// such as "commit|abort".
  std::string kind = "text";
  bool is_required = true;
};

/// Declares an admin command that an operator can issue outside the client workload, e.g.
/// "snapshot" or "decide".
struct CommandSpec {
  std::string name;
  std::string about;
  std::string example;  ///< In script syntax, e.g. "{operator: snapshot, at: n1}".
  std::vector<CommandArgSpec> args = {};  ///< The arguments. If empty, they are not validated.
  /// True if the command changes data visible to clients. Such changes are missing from the
  /// history, so no checker can check it, unless the command has an argument `key` and no client
  /// uses that key.
  bool changes_data = false;
  /// True if the command only exchanges messages with the servers, so that `sim client` can issue
  /// it.
  bool is_remote = false;
};

/// An invocation of an admin command. `args` holds its arguments, e.g. {"at", "n1"}, which are
/// validated if CommandSpec::args declares them.
struct Command {
  std::string name;
  std::map<std::string, std::string> args;
};

/// Message types and failpoints that occur only with a certain setting, or only after an admin
/// command.
struct ConditionalNames {
  std::vector<std::string> names;
  /// The enabling setting, e.g. "pre_vote", or kNeedsDamage; empty if an admin command is needed.
  std::string setting;
  std::string value;  ///< The enabling value, e.g. "on"; empty means any non-default value.
};
/// ConditionalNames::setting for names that occur only after damage to a file.
inline constexpr const char* kNeedsDamage = "damaged file";

/// A condition without which some settings or variants have no effect. If a name appears in several
/// prerequisites, all of them must hold.
struct Prerequisite {
  std::vector<std::string> names;  ///< dependent settings, variants or "workload KIND"
  std::string key;                 ///< a setting's name, kNeedsWorkload or kNeedsCommand
  /// The values of `key` that satisfy the prerequisite. One of:
  /// - a single value, such as "on";
  /// - alternatives, such as "set|sequence";
  /// - a negation, such as "!0s" for any value except 0s;
  /// - empty, for any value except the setting's default.
  std::string values;
};
/// Prerequisite::key for the kind of the workload.
inline constexpr const char* kNeedsWorkload = "workload.kind";
/// Prerequisite::key for an admin command that a step of the scenario's script issues.
inline constexpr const char* kNeedsCommand = "operator";

/// Declares a kind of machine in a protocol that has several, such as Kafka's brokers and
/// controllers. A scenario has one node group of each kind.
struct NodeGroupSpec {
  std::string name;  ///< E.g. "controller". Its nodes are controller1, controller2, ... by default.
  std::string about;
  std::size_t default_count = 3;  ///< The size if the scenario does not mention the group.
  std::size_t count_max = 1000;
  /// Returns the number of healthy nodes, of `nodes` in this group, that the protocol needs to stay
  /// available. If null, all are needed. The main group uses ProtocolSpec::min_healthy_nodes.
  std::size_t (*min_healthy_nodes)(const Settings&, std::size_t nodes) = nullptr;
};

/// Returns the size of a majority; a value for `min_healthy_nodes`.
inline std::size_t majority_of(const Settings&, std::size_t nodes) { return nodes / 2 + 1; }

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

/// One row of a node's state in a diagram, such as a log or a key.
struct StateRow {
  std::string name;  ///< E.g. "log".
  /// E.g. the term of each log entry. Equal cells are drawn alike.
  std::vector<std::string> cells;
  std::size_t settled = 0;  ///< Number of leading cells that can no longer change.
};
/// A callback that reports the current state of a node for diagrams. The rows replace those that
/// were last reported for the same handle: the node itself, or one of its components.
using StateCallback = std::function<void(const sim::Node&, std::vector<StateRow>)>;

/// A callback that adds the current event to the named cut. A cut is a set of events on different
/// nodes that diagrams connect with a line, such as a global snapshot or the end of one transaction
/// on all participants. `label` is an optional text for this event, e.g. "commits".
using CutCallback = std::function<void(const std::string& cut, const std::string& label)>;

/// The options with which a Client is created.
struct ClientOptions {
  sim::Duration timeout{};  ///< Time limit for one operation, including retries.
  bool retries = true;      ///< Whether the client may resend an operation.
  /// A client calls this whenever the service answers that a blocking operation must keep waiting,
  /// for example for a lock that another client holds. The availability check counts it as service.
  std::function<void()> on_blocked = [] {};
  bool has_text_values = false;  ///< Whether the run writes values that are not integers.
};

/// The extra liveness condition of a leader-based protocol. Timeouts replace a leader that has
/// failed completely. A node with a gray failure (slow or lossy links, a slow processor, a stalled
/// disk) may keep the leadership, or keep disrupting elections, without serving any request. No
/// service is guaranteed while such a node has one of `roles`.
struct LeaderCondition {
  /// The roles of a node that is the leader or is trying to become it. If empty, there is no extra
  /// condition.
  std::vector<std::string> roles;
  /// If false, partial connectivity (`one_way`, `ring`) counts as a gray failure.
  bool tolerates_partial_cuts = false;
  /// If false, a node that returns from any fault may disrupt an election, so a node that keeps
  /// failing and returning can prevent all of them. The time allowed for service then starts anew.
  bool tolerates_flapping = true;
};

struct FuzzSpec;

/// The specification of one protocol: its metadata, and the factories for its nodes, clients and
/// properties. See simple_protocol.hpp for a shortcut.
struct ProtocolSpec {
  std::string name;   ///< The name used in scenarios, e.g. "raft".
  std::string about;  ///< A one-line description.
  std::string paper;  ///< Citation of the algorithm's source.
  /// The kinds of machine, if there are several. The first is the main group, whose size is
  /// `nodes.count` in a scenario and `nodes` in the callbacks below.
  std::vector<NodeGroupSpec> groups;
  /// Returns the names of the components (see sim::Node::component()) that exist with these
  /// settings, by which a scenario may qualify messages, failpoints and roles. Null if there are
  /// none.
  std::function<std::vector<std::string>(const Settings&)> components;
  std::vector<VariantSpec> variants;
  std::vector<SettingSpec> settings;  ///< See setting_specs() in settings.hpp.
  /// A scenario that uses a setting or variant without its prerequisite gets a warning.
  std::vector<Prerequisite> prerequisites;
  /// The workloads that the protocol's clients support, e.g. "register".
  std::vector<std::string> workloads;
  /// Functions of those workloads that the clients do not support, e.g. "cas".
  std::vector<std::string> unsupported_functions;
  /// True if the clients support values other than integers: they read Operation::any_value() and
  /// return Outcome::ok_with(). Otherwise a scenario that uses such a value is an error.
  bool accepts_text_values = false;
  /// Maps a workload to the checker used when a scenario has no `check` key, e.g. {"set", "set"}.
  /// Needed if the protocol guarantees less than the workload's default checker requires. An empty
  /// checker name means that only the protocol's properties are checked.
  std::map<std::string, std::string> checkers;
  std::vector<CommandSpec> commands;
  /// The protocol's message types and failpoints (see Node::reached()), used to validate the names
  /// in scripts and faults. If a list is empty, any name is accepted.
  std::vector<std::string> messages;
  std::vector<std::string> failpoints;
  /// Message types and failpoints that random fault generators use as triggers only when they can
  /// occur.
  std::vector<ConditionalNames> conditional_names;
  /// The roles that nodes take (see Node::take_role()), used to validate the names in scripts and
  /// faults. If unset, any name is accepted.
  std::optional<std::vector<std::string>> roles;
  /// The name of the number that accompanies a role, e.g. "term". Empty if the number is of no
  /// interest to users.
  std::string role_number;
  /// True if the protocol requires FIFO links. Links are then FIFO unless the scenario specifies
  /// otherwise.
  bool needs_fifo = false;
  /// Validates the combination of settings for a cluster of `nodes` nodes. Returns an error
  /// message, or an empty string if it is valid. If null, all combinations are valid.
  std::function<std::string(const Settings&, std::size_t nodes)> validate_settings;
  /// Returns the number of healthy nodes that the protocol needs to stay available. The cluster
  /// must serve requests as long as any set of that many nodes is up and connected to each other
  /// and to the clients, regardless of faults on the other nodes. If null, all nodes are needed.
  std::function<std::size_t(const Settings&, std::size_t nodes)> min_healthy_nodes;
  /// Returns the condition that the leader must meet, in addition to `min_healthy_nodes`, for the
  /// protocol to be available with these settings. If null, there is no such condition.
  std::function<LeaderCondition(const Settings&)> leader_condition;
  /// Returns the settings, workloads and faults that `sim fuzz` may draw; see fuzz_spec.hpp. If
  /// null, `sim fuzz` derives them from the other members.
  FuzzSpec (*fuzz)() = nullptr;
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
  /// True if a node can run only one client at a time, because the client reads its responses from
  /// an Inbox, or the servers or properties identify it by its node. Limits open-loop load.
  bool needs_node_per_client = false;
  /// Executes an admin command on a fiber of `admin`, the admin client's node. Blocks until the
  /// command has been answered or abandoned. Returns an empty string on success, or a message that
  /// explains why the command is invalid or was refused. Null if the protocol has no commands.
  std::function<std::string(const Cluster&, sim::Node& admin, const Command&)> run_command;
  /// Creates the properties to check during a run. May be null.
  std::function<std::unique_ptr<Properties>(const Cluster&)> properties;
  /// Installs observers that report a node's state whenever it changes. Used only for diagrams. If
  /// null, diagrams show the events that nodes emit.
  std::function<void(sim::World&, const StateCallback&)> watch_states;
  /// Installs observers that report cuts (see CutCallback). Used only for diagrams. Null if there
  /// are no cuts.
  std::function<void(sim::World&, const CutCallback&)> watch_cuts;
};

/// Filters `names`, a list of message types or failpoints, to those that can occur with `settings`
/// and without admin commands (see ProtocolSpec::conditional_names).
std::vector<std::string> names_enabled_by(const ProtocolSpec& spec, const Settings& settings,
                                          std::vector<std::string> names);

}  // namespace ordeal::protocols
