#pragma once
// A room: everything the harness must know to run one protocol. The list of them is
// protocols/registry.cpp, or a user's own main.

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "protocols/common/client.hpp"
#include "protocols/common/property.hpp"
#include "sim/world.hpp"

namespace ordeal::protocols {

/// A protocol's own settings as a scenario gives them: {"heartbeat", "50ms"}. The room reads and
/// checks them; see Room::settings for what there is.
using Settings = std::map<std::string, std::string>;

/// One setting of a room.
struct SettingRow {
  std::string name;  ///< "election_timeout"
  /// "duration", "durations" (a range, 150ms..300ms), the same above zero, "timeout" and
  /// "timeouts", "count", "flag", or the words to choose from: "wall|lamport"
  std::string kind;
  std::string standard;  ///< the default, as text: "150ms..300ms"
  std::string about;
};

/// One broken variant: the protocol with one rule left out.
struct VariantRow {
  std::string name;   ///< "read_without_heartbeat"
  std::string about;  ///< the rule that is missing, and what it breaks
};

/// A word of a command.
struct CommandWord {
  std::string name;  ///< "at"
  /// "node", one of the scenario's; the words to choose from, "commit|abort"; or "text"
  std::string kind = "text";
  bool is_needed = true;
};

/// Something an operator may tell the cluster to do, besides what clients ask: "snapshot",
/// "decide".
struct CommandRow {
  std::string name;
  std::string about;
  std::string example;                  ///< as a script says it: "{operator: snapshot, at: n1}"
  std::vector<CommandWord> words = {};  ///< empty: not told, and any word passes
  /// Clients see what it did, and their history does not tell of it: no checker can judge that.
  bool changes_data = false;
};

/// A command as it is given: its own words, {"at", "n1"}; checked where the row lists them.
struct Command {
  std::string name;
  std::map<std::string, std::string> words;
};

/// Messages and marks that only a setting brings, or only an operator.
struct RareWords {
  std::vector<std::string> words;
  std::string setting;  ///< "pre_vote"; empty: an operator's command brings them
  std::string value;    ///< "on"; empty: any but the standard one
};

/// A condition without which some settings or variants have no effect. If a name appears in several
/// prerequisites, all of them must hold.
struct Prerequisite {
  std::vector<std::string> names;  ///< the settings and variants that depend on the condition
  std::string key;                 ///< a setting's name, kNeedsWorkload or kNeedsCommand
  /// The accepted values: "on", "set|sequence", "!0s" for any other value than 0s, or empty for any
  /// other value than the setting's default.
  std::string values;
};
/// Prerequisite::key for the kind of the workload.
inline constexpr const char* kNeedsWorkload = "workload.kind";
/// Prerequisite::key for an operator command that some step gives.
inline constexpr const char* kNeedsCommand = "operator";

/// Where one run's cluster lives.
struct Cluster {
  sim::World& world;
  std::vector<sim::NodeId> nodes;  ///< the protocol's machines, n1..
  std::string variant;             ///< empty for the protocol as written
  Settings settings;               ///< only names and kinds that Room::settings lists; checked
  /// Room::boot may keep here what all versions of one node's program share beside its disk.
  mutable std::map<sim::NodeId, std::shared_ptr<const void>> shared_by_versions = {};
};

/// One row of what a node holds, as pictures draw it: a log, a key.
struct StateRow {
  std::string name;                ///< "log"
  std::vector<std::string> cells;  ///< "2", the term of an entry; equal cells look alike
  std::size_t settled = 0;         ///< so many of them, from the front, can no longer change
};
using TellState = std::function<void(const sim::Node&, std::vector<StateRow>)>;

/// What happens now belongs to that cut: events of several nodes through which pictures draw one
/// line, such as a global snapshot, or the end of one transaction everywhere. `words`: what it is
/// here, "commits"; may be empty.
using TellCut = std::function<void(const std::string& cut, const std::string& words)>;

struct ClientOptions {
  sim::Duration timeout{};  ///< of one operation, retries included
  bool retries = true;      ///< may it send an operation again?
  /// A client calls this whenever the service answers that a blocking operation must keep waiting,
  /// for example for a lock that another client holds. The availability check counts it as service.
  std::function<void()> on_blocked = [] {};
};

/// The extra liveness condition of a leader-based protocol. Timeouts replace a leader that has
/// failed completely. A node with a gray failure (slow or lossy links, a slow processor, a stalled
/// disk) may keep the leadership, or keep disrupting elections, without serving any request. No
/// service is guaranteed while such a node has one of `roles`.
struct LeaderCondition {
  std::vector<std::string> roles;  ///< of a node that leads or tries to; empty: no condition
  /// If false, partial connectivity (`one_way`, `ring`) counts as a gray failure.
  bool tolerates_partial_cuts = false;
};

struct Room {
  std::string name;   ///< "raft": as scenarios say it
  std::string about;  ///< one line
  std::string paper;  ///< whose algorithm, where written
  std::vector<VariantRow> variants;
  std::vector<SettingRow> settings;
  /// A scenario that uses a setting or variant without its prerequisite gets a warning.
  std::vector<Prerequisite> prerequisites;
  /// The workloads this room's clients can serve: "register".
  std::vector<std::string> workloads;
  /// What those ask for and this room's clients cannot do: "cas".
  std::vector<std::string> unserved;
  /// By workload, the checker that judges a scenario without `check`, where the room promises less
  /// than the workload's first one demands: {"set", "set"}. An empty name: only its properties do.
  std::map<std::string, std::string> checkers;
  std::vector<CommandRow> commands;
  /// The types of its messages, and the marks its code reaches (Node::reached), for scripts and
  /// faults that name them; empty: not told, and any word passes.
  std::vector<std::string> messages;
  std::vector<std::string> marks;
  /// Luck does not aim at them where they cannot come.
  std::vector<RareWords> rare;
  /// The roles its nodes take (Node::take_role), for scripts and faults that name them; not given:
  /// not told, and any word passes.
  std::optional<std::vector<std::string>> roles;
  /// What the number beside a role is: "term". Empty: nothing that people have to know.
  std::string role_number;
  /// Does it ask for links that keep the order of messages? Then they do, unless a scenario says
  /// no.
  bool needs_fifo = false;
  /// What is wrong with these settings together, for so many nodes; empty: nothing. Null: nothing
  /// ever is.
  std::function<std::string(const Settings&, std::size_t nodes)> object;
  /// What it tolerates: the cluster serves whoever asks while so many of its nodes, whichever they
  /// are, are up and connected to each other and to clients, whatever befalls the others. Null: it
  /// needs them all.
  std::function<std::size_t(const Settings&, std::size_t nodes)> serves_with;
  /// Restricts `serves_with` for these settings. Null: no restriction.
  std::function<LeaderCondition(const Settings&)> leader_condition;
  /// What the machine `node` of the cluster runs. It is asked again for each version, with that
  /// version's variant and settings.
  std::function<std::shared_ptr<const sim::Boot>(const Cluster&, sim::NodeId node)> boot;
  /// Adds the machines that there are beside the nodes, running; null: none. No fault finds them.
  std::function<void(const Cluster&)> furnish;
  /// The client of process `process`, on machine `machine`; null if the room has no clients.
  std::function<std::unique_ptr<Client>(const Cluster&, sim::Node& machine, int process,
                                        const ClientOptions&)>
      client;
  /// Gives a command, on a fiber of the operator's own machine `desk`: sends what has to be sent
  /// and returns when it has been answered or given up. Empty: what went well; else what is wrong
  /// with the command, or why it was refused. Null if the room has no commands.
  std::function<std::string(const Cluster&, sim::Node& desk, const Command&)> operate;
  /// The properties to watch; may be empty.
  std::function<std::unique_ptr<Properties>(const Cluster&)> properties;
  /// Watches the world, and tells what a node holds when that has changed. Only for pictures; null:
  /// they show what nodes note.
  std::function<void(sim::World&, const TellState&)> watch_states;
  /// Watches the world, and tells of cuts. Only for pictures; null: there are none.
  std::function<void(sim::World&, const TellCut&)> watch_cuts;
};

/// Those of its messages or its marks that come with such settings, without an operator.
std::vector<std::string> words_with(const Room& room, const Settings& settings,
                                    std::vector<std::string> words);

/// The room of that name, or null.
const Room* find_room(const std::vector<Room>& rooms, const std::string& name);

}  // namespace ordeal::protocols
