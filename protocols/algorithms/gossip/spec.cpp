#include "protocols/algorithms/gossip/spec.hpp"

#include <charconv>

#include "protocols/algorithms/gossip/client.hpp"
#include "protocols/algorithms/gossip/peer.hpp"
#include "protocols/algorithms/gossip/properties.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"

namespace ordeal::protocols::gossip {
namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("merge_adds", options.rules.merge_counters_by_max,
              "merging adds a received counter to the local one: the same increments are counted "
              "on every merge")
          .needs(options.type, DataType::counter),
      Variant("remove_by_value", options.rules.remove_observed_tags_only,
              "a remove deletes by value, so it also deletes a concurrent add of that value")
          .needs(options.type, {DataType::set, DataType::sequence}),
      Variant("remove_without_tombstone", options.rules.keep_tombstones,
              "a removed element leaves no tombstone: it comes back from a node that still has it")
          .needs(options.type, {DataType::set, DataType::sequence}),
      Variant("wall_clock_timestamp", options.rules.timestamp_exceeds_replaced,
              "a write is stamped with the node's wall clock: it may be older than a value that "
              "its writer has read")
          .needs(options.type, DataType::register_),
      Variant("change_without_sync", options.rules.update_is_synced,
              "a change is acknowledged before it is synced: after a crash the node reuses "
              "sequence numbers, and peers mistake new changes for old ones"),
      Variant("apply_duplicates", options.rules.deduplicate_requests,
              "a request duplicated by the network is counted twice"),
      Variant("no_refutation", options.rules.refute_suspicion,
              "a suspected node does not refute the suspicion and is declared dead")
          .needs(options.detector, Detector::swim),
      Variant("dead_is_final", options.rules.later_incarnation_wins,
              "a node declared dead stays dead, even if it announces a later incarnation")
          .needs(options.detector, Detector::swim),
      Variant("never_probe_dead", options.rules.probe_dead_members,
              "nodes declared dead are never pinged: the two sides of a partition never reconnect")
          .needs(options.detector, Detector::swim),
      Variant("no_suspicion_timeout", options.rules.suspicion_times_out,
              "a suspicion never times out, so no node is ever declared dead")
          .needs(options.detector, Detector::swim),
      Variant("order_by_id", options.rules.newest_insert_first,
              "elements inserted after the same element are ordered by ID: replicas converge, but "
              "an insert lands at the wrong position")
          .needs(options.type, DataType::sequence),
      Variant("learn_from_outages", options.rules.exclude_outages_from_window,
              "the phi accrual detector counts an outage as a heartbeat interval: the node's next "
              "crash is detected late")
          .needs(options.detector, Detector::phi),
  };
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("type", options.type,
                      {{"counter", DataType::counter},
                       {"set", DataType::set},
                       {"register", DataType::register_},
                       {"sequence", DataType::sequence}},
                      "the CRDT of each key: a counter (workload counter); a set (workload set, "
                      "or register, where a write replaces the values that its node has seen "
                      "and keeps concurrent ones); a last-writer-wins register (workload "
                      "register); or a list (an ordered set)"),
      Setting::duration("rumor_interval", options.rumor_interval,
                        "how often a node gossips its recent changes to a peer; 0s: never"),
      Setting::count("rumor_stop_count", options.rumor_stop_count,
                     "a node stops spreading a change after this many peers already had it")
          .needs_nonzero(options.rumor_interval),
      Setting::duration("anti_entropy", options.anti_entropy,
                        "how often a node compares its full state with a peer (anti-entropy); 0s: "
                        "never"),
      Setting::choice("detector", options.detector,
                      "the failure detector: SWIM probes, or heartbeats with a fixed timeout "
                      "(`suspicion`) or an adaptive one (phi accrual)"),
      Setting::count("phi", options.phi,
                     "a node is declared dead when a live node would be silent for this long "
                     "with probability 10^-phi")
          .needs(options.detector, Detector::phi),
      Setting::timeout("period", options.period,
                       "how often a node pings a peer or sends heartbeats"),
      Setting::timeout("rpc_timeout", options.rpc_timeout,
                       "timeout for a reply; must exceed a round trip and a sync"),
      Setting::choice("indirect_probes", options.indirect_probes,
                      {{"0", 0}, {"1", 1}, {"2", 2}, {"3", 3}},
                      "number of peers asked to ping an unresponsive node")
          .needs(options.detector, Detector::swim),
      Setting::timeout("suspicion", options.suspicion,
                       "a suspected node that does not refute within this time is declared dead")
          .needs(options.detector, {Detector::swim, Detector::timeout}),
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

CommandStatus run_command(const Cluster& cluster, sim::Node& admin, const Command& command) {
  const std::optional<std::int64_t> element = number_of(command.args.at("element"));
  if (!element) return "element must be a number";
  // Give each operator request a process id that no client uses.
  const std::uint64_t process = (std::uint64_t{1} << 32) + admin.kernel().trace().count();
  Update request{process, 1, Action::remove, command.args.at("key"), *element};
  if (command.name == "insert") {
    const std::optional<std::int64_t> position = number_of(command.args.at("position"));
    if (!position || *position < 0) return "position must be a non-negative number";
    request.action = Action::add;
    request.position = static_cast<std::uint64_t>(*position);
  }
  const sim::Node* node = cluster.world.find(command.args.at("at"));
  const auto done = admin.call(node->id(), request, std::chrono::seconds(1));
  return done ? CommandStatus() : "timeout";
}

// Returns a node's diagram rows: one per key, one for suspected members and one for dead members.
std::vector<StateRow> state_of(const Peer& peer, const sim::World& world) {
  std::vector<StateRow> rows;
  for (const auto& [key, value] : peer.replica().store()) {
    const Shown visible = Replica::visible_value(value, peer.replica().type());
    StateRow& row = rows.emplace_back(StateRow{key, {}, 0});
    if (visible.value) row.cells.push_back(std::to_string(*visible.value));
    for (const std::int64_t member : visible.members) row.cells.push_back(std::to_string(member));
  }
  StateRow suspected{"suspected", {}, 0};
  StateRow dead{"declared dead", {}, 0};
  for (const auto& [member_id, member] : peer.members().members()) {
    if (member.status.state == MemberState::alive) continue;
    StateRow& row = member.status.state == MemberState::dead ? dead : suspected;
    row.cells.push_back(world.node(member_id).name());
  }
  rows.push_back(suspected);
  rows.push_back(dead);
  return rows;
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.nodes = cluster.nodes;
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "gossip";
  spec.paper =
      "M. Shapiro and others: Conflict-free Replicated Data Types, 2011; A. Demers and others: "
      "Epidemic Algorithms for Replicated Database Maintenance, 1987; A. Das, I. Gupta, A. "
      "Motivala: SWIM, 2002";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"counter", "set", "register"};
  spec.clients.prerequisites = {{"register", {"type", "set|register|sequence"}},
                                {"counter", {"type", "counter"}},
                                {"set", {"type", "set|sequence"}}};
  spec.clients.checkers = {
      {"counter", ""}, {"set", "set"}, {"register", ""}};  // reads may be stale
  spec.clients.unsupported_functions = {"cas"};
  spec.vocabulary.messages = messages_of<Update, Read, Rumour, Compare, Ping, Ack, Peer>();
  spec.vocabulary.conditional_names = {{messages_of<Heartbeat>(), "detector"},
                                       {messages_of<Ping, AskPing>(), "detector", "swim"}};
  spec.vocabulary.roles.emplace();  // nodes have no roles
  spec.vocabulary.failpoints = {"change_unsynced"};
  spec.admin.commands = commands();
  spec.fuzz = fuzz_spec;
  spec.boot = program_factory<Peer>(options_of);
  spec.client = client_factory<GossipClient>(options_of);
  spec.admin.run_command = run_command;
  spec.properties = properties_factory<GossipProperties>(options_of);
  spec.diagrams.watch_states =
      states_after<UpdateAcknowledged, StateReceived, MemberStatusChanged>(state_of);
  return spec;
}

}  // namespace ordeal::protocols::gossip
