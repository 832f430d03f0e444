#include "protocols/gossip/spec.hpp"

#include <charconv>
#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/gossip/client.hpp"
#include "protocols/gossip/peer.hpp"
#include "protocols/gossip/properties.hpp"

namespace ordeal::protocols::gossip {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"merge_adds",
        "merging adds a received counter to the local one: the same increments are counted on "
        "every merge"},
       &Rules::greater_tally_wins},
      {{"remove_by_value",
        "a remove deletes by value, so it also deletes a concurrent add of that value"},
       &Rules::removal_names_changes},
      {{"forget_the_removed",
        "a removed element leaves no tombstone: it comes back from a node that still has it"},
       &Rules::removed_is_remembered},
      {{"stamp_by_clock",
        "a write is stamped with the node's wall clock: it may be older than a value that its "
        "writer has read"},
       &Rules::stamp_follows_seen},
      {{"change_without_sync",
        "a change is acknowledged before it is synced: after a crash the node reuses sequence "
        "numbers, and peers mistake new changes for old ones"},
       &Rules::change_is_synced},
      {{"count_copies", "a request duplicated by the network is counted twice"},
       &Rules::request_counts_once},
      {{"bear_suspicion", "a suspected node does not refute the suspicion and is declared dead"},
       &Rules::accused_refutes},
      {{"dead_for_good",
        "a node declared dead stays dead, even if it announces a later incarnation"},
       &Rules::later_incarnation_wins},
      {{"forget_the_dead",
        "nodes declared dead are never pinged: the two sides of a partition never reconnect"},
       &Rules::dead_are_asked},
      {{"suspect_for_ever", "a suspicion never times out, so no node is ever declared dead"},
       &Rules::suspicion_ends},
      {{"order_by_name",
        "elements inserted after the same element are ordered by ID: replicas converge, but an "
        "insert lands at the wrong position"},
       &Rules::newer_insert_is_nearer},
      {{"learn_from_outages",
        "the phi accrual detector counts an outage as a heartbeat interval: the node's next crash "
        "is detected late"},
       &Rules::outage_is_no_interval},
  };
  return rows;
}

std::vector<SettingSpec> settings() {
  return {
      {"type", "counter|set|register|sequence", "counter",
       "the CRDT of each key: a counter (workload counter); a set (workload set, or register, "
       "where a write replaces the values that its node has seen and keeps concurrent ones); a "
       "last-writer-wins register (workload register); or a list (an ordered set)"},
      {"rumours", "duration", "50ms",
       "how often a node gossips its recent changes to a peer; 0s: never"},
      {"interest", "count", "2",
       "a node stops spreading a change after this many peers already had it"},
      {"anti_entropy", "duration", "200ms",
       "how often a node compares its full state with a peer (anti-entropy); 0s: never"},
      {"detector", "swim|timeout|phi", "swim",
       "the failure detector: SWIM probes, or heartbeats with a fixed timeout (`suspicion`) or an "
       "adaptive one (phi accrual)"},
      {"phi", "count", "8",
       "a node is declared dead when a live node would be silent for this long with probability "
       "10^-phi"},
      {"period", "timeout", "100ms", "how often a node pings a peer or sends heartbeats"},
      {"answer_timeout", "timeout", "25ms",
       "timeout for a reply; must exceed a round trip and a sync"},
      {"helpers", "0|1|2|3", "2", "number of peers asked to ping an unresponsive node"},
      {"suspicion", "timeout", "500ms",
       "a suspected node that does not refute within this time is declared dead"},
  };
}

std::vector<CommandSpec> commands() {
  return {{"remove",
           "removes the occurrences of an element that the node has seen from a set or sequence",
           "{operator: remove, key: cart, element: 1, at: n1}",
           {{"key"}, {"element"}, {"at", "node"}},
           true},
          {"insert",
           "inserts an element into a sequence, at a position in the node's local copy",
           "{operator: insert, key: text, element: 9, position: 2, at: n1}",
           {{"key"}, {"element"}, {"position"}, {"at", "node"}},
           true}};
}

std::optional<std::int64_t> number_of(const std::string& text) {
  std::int64_t number = 0;
  const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (problem != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return number;
}

std::string operate(const Cluster& cluster, sim::Node& admin, const Command& command) {
  const std::optional<std::int64_t> element = number_of(command.words.at("element"));
  if (!element) return "element must be a number";
  // Give each operator request a process id that no client uses.
  const std::uint64_t process = (std::uint64_t{1} << 32) + admin.kernel().trace().count();
  Update request{process, 1, Action::remove, command.words.at("key"), *element};
  if (command.name == "insert") {
    const std::optional<std::int64_t> position = number_of(command.words.at("position"));
    if (!position || *position < 0) return "position must be a non-negative number";
    request.action = Action::add;
    request.position = static_cast<std::uint64_t>(*position);
  }
  const sim::Node* node = cluster.world.find(command.words.at("at"));
  const auto done = admin.call(node->id(), request, std::chrono::seconds(1));
  return done ? "" : "timeout";
}

// Returns a node's diagram rows: one per key, one for suspected members and one for dead members.
std::vector<StateRow> state_of(const sim::World& world, const Peer& peer) {
  std::vector<StateRow> rows;
  for (const auto& [key, value] : peer.replica().store()) {
    const Shown shown = Replica::shown(value, peer.replica().type());
    StateRow& row = rows.emplace_back(StateRow{key, {}, 0});
    if (shown.value) row.cells.push_back(std::to_string(*shown.value));
    for (const std::int64_t member : shown.members) row.cells.push_back(std::to_string(member));
  }
  StateRow suspected{"suspected", {}, 0};
  StateRow dead{"held dead", {}, 0};
  for (const auto& [who, member] : peer.members().members()) {
    if (member.belief.standing == Standing::alive) continue;
    StateRow& row = member.belief.standing == Standing::dead ? dead : suspected;
    row.cells.push_back(world.node(who).name());
  }
  rows.push_back(suspected);
  rows.push_back(dead);
  return rows;
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto look = [report_state, &world](const auto&, sim::Node& node) {
    if (const Peer* peer = node.program<Peer>()) report_state(node, state_of(world, *peer));
  };
  world.watch<Kept>(look);
  world.watch<Caught>(look);
  world.watch<Believes>(look);
}

std::vector<Prerequisite> prerequisites() {
  return {
      {{"workload register"}, "type", "set|register|sequence"},
      {{"merge_adds", "workload counter"}, "type", "counter"},
      {{"remove_by_value", "forget_the_removed", "workload set"}, "type", "set|sequence"},
      {{"stamp_by_clock"}, "type", "register"},
      {{"order_by_name"}, "type", "sequence"},
      {{"interest"}, "rumours", "!0s"},
      {{"helpers", "bear_suspicion", "dead_for_good", "forget_the_dead", "suspect_for_ever"},
       "detector",
       "swim"},
      {{"suspicion"}, "detector", "swim|timeout"},
      {{"phi", "learn_from_outages"}, "detector", "phi"},
  };
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  options.nodes = cluster.nodes;
  const std::string type = settings.word("type", "counter");
  options.type = type == "counter"    ? DataType::counter
                 : type == "set"      ? DataType::set
                 : type == "sequence" ? DataType::sequence
                                      : DataType::register_;
  const std::string detector = settings.word("detector", "swim");
  options.detector = detector == "swim"  ? Detector::swim
                     : detector == "phi" ? Detector::phi
                                         : Detector::timeout;
  options.phi = static_cast<std::int64_t>(settings.count("phi", 8));
  options.rumours = settings.duration("rumours", options.rumours);
  options.interest = settings.count("interest", options.interest);
  options.anti_entropy = settings.duration("anti_entropy", options.anti_entropy);
  options.period = settings.duration("period", options.period);
  options.answer_timeout = settings.duration("answer_timeout", options.answer_timeout);
  options.helpers = static_cast<std::uint64_t>(settings.word("helpers", "2").front() - '0');
  options.suspicion = settings.duration("suspicion", options.suspicion);
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "gossip";
  spec.about = "CRDT counters, sets and registers spread by gossip, with SWIM failure detection";
  spec.paper =
      "M. Shapiro and others: Conflict-free Replicated Data Types, 2011; A. Demers and others: "
      "Epidemic Algorithms for Replicated Database Maintenance, 1987; A. Das, I. Gupta, A. "
      "Motivala: SWIM, 2002";
  spec.variants = rows_of(variants());
  spec.prerequisites = prerequisites();
  spec.settings = settings();
  spec.workloads = {"counter", "set", "register"};
  spec.checkers = {{"counter", ""}, {"set", "set"}, {"register", ""}};  // reads may be stale
  spec.unserved = {"cas"};
  spec.messages = {"Update",  "Updated",  "Read", "Shown", "Rumour",  "Heard",
                   "Compare", "Contents", "Ping", "Ack",   "AskPing", "Heartbeat"};
  spec.rare = {{{"Heartbeat"}, "detector", ""}, {{"Ping", "Ack", "AskPing"}, "detector", "swim"}};
  spec.roles.emplace();  // nodes have no roles
  spec.failpoints = {"change_unsynced"};
  spec.commands = commands();
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Peer>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<GossipClient>(cluster, machine, process, options_of(cluster), client);
  };
  spec.operate = operate;
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<GossipProperties>(cluster, options_of(cluster));
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::gossip
