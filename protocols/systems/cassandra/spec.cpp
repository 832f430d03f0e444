#include "protocols/systems/cassandra/spec.hpp"

#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/systems/cassandra/client.hpp"
#include "protocols/systems/cassandra/properties.hpp"

namespace ordeal::protocols::cassandra {
namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("read_without_proposal", options.rules.reads_propose,
              "a serial read or a false condition proposes nothing: an update that it missed can "
              "still be completed (CASSANDRA-12126)"),
      Variant("ignore_unfinished_proposal", options.rules.proposals_are_finished,
              "a transaction ignores an update that is accepted but not committed: two conflicting "
              "updates both take effect"),
      Variant("propose_before_commit", options.rules.commit_precedes_next_proposal,
              "a transaction proposes although only a minority has stored the previous update: the "
              "next quorum finds it neither in Paxos nor in the table"),
      Variant("ignore_pending_replica", options.rules.pending_replicas_take_part,
              "requests during a ring change go only to the old replicas: the new replica misses "
              "writes that follow its streaming")
          .needs_command("join|decommission|remove_node"),
      Variant("stream_from_any_replica", options.rules.stream_from_leaving_replica,
              "a new replica streams from a range's first replica instead of the one that it "
              "replaces: an acknowledged write drops below a quorum")
          .needs_command("join|decommission|remove_node"),
      Variant("stale_ring_accepted", options.rules.stale_ring_is_rejected,
              "replicas serve a coordinator that has missed a ring change: old and new quorums do "
              "not intersect")
          .needs_command("join|decommission|remove_node"),
      Variant("paxos_state_not_streamed", options.rules.paxos_state_is_streamed,
              "a new replica gets rows but no promises and proposals: a chosen update is forgotten")
          .needs_command("join|decommission|remove_node"),
      Variant("apply_before_batch_log", options.rules.batch_is_logged_first,
              "a logged batch is applied before the batch log has it: half of it may be lost")
          .needs_workload("rw-register")
          .needs(options.logs_batches),
      Variant("view_update_not_logged", options.rules.view_update_is_logged,
              "view updates wait in memory only: after a crash, the view differs from its base "
              "forever")
          .needs(options.has_view),
      Variant("index_trusts_replicas", options.rules.index_matches_are_reread,
              "an index query returns the matches of any replica: a stale match hides a newer row")
          .needs_command("select"),
  };
}

std::vector<Setting> settings(Options& options) {
  const std::vector<Alternative<Level>> levels = {{"one", Level::one},
                                                  {"quorum", Level::quorum},
                                                  {"all", Level::all},
                                                  {"serial", Level::serial}};
  return {
      Setting::count("members", options.members,
                     "the initial ring has at most this many nodes; the others can join it"),
      Setting::count("replicas", options.replicas, "the replication factor"),
      Setting::count("tokens", options.tokens, "virtual nodes per node on the hash ring"),
      Setting::choice("read", options.read, levels,
                      "the consistency level of reads; indexes and views use quorum for serial"),
      Setting::choice("write", options.write, levels,
                      "the consistency level of writes and deletes; batches use quorum for serial, "
                      "and a cas is always serial"),
      Setting::choice("batches", options.logs_batches, {{"logged", true}, {"unlogged", false}},
                      "whether the writes of a transaction go through the batch log")
          .needs_workload("rw-register"),
      Setting::on_off("view", options.has_view,
                      "maintains a materialized view that is partitioned by a value's last digit"),
      Setting::timeout("rpc_timeout", options.rpc_timeout,
                       "timeout for a replica's reply; must exceed a round trip and a sync"),
      Setting::timeout("gossip", options.gossip,
                       "interval of gossip; a node is convicted after 10 to 20 silent intervals"),
      Setting::timeout("replay", options.replay,
                       "interval at which batches and view updates in the batch log are written"),
      Setting::duration("repair", options.repair,
                        "interval at which a node fetches the rows of one other member; 0s: never"),
  };
}

std::string validate_settings(const Settings& values, std::size_t nodes) {
  const Options options = parse_settings(settings, values);
  const std::size_t members = std::min<std::size_t>(options.members, nodes);
  if (options.replicas <= members) return "";
  return "replicas is " + std::to_string(options.replicas) +
         ", but must not exceed the size of the initial ring, " + std::to_string(members);
}

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.nodes = cluster.nodes;
  return options;
}

// Returns a node's ring, in which "+" marks a joining and "-" a leaving member, and its rows.
std::vector<StateRow> state_of(const Server& server, const sim::World& world) {
  constexpr std::size_t kMaxDisplayed = 8;
  const State& state = server.storage.state();
  const Topology& topology = state.topology;
  const bool grows = topology.next.size() > topology.members.size();
  StateRow ring{"ring", {}};
  for (const sim::NodeId member : grows ? topology.next : topology.members) {
    const bool stays = topology.next.empty() || contains(topology.next, member);
    const char* sign = !contains(topology.members, member) ? "+" : stays ? "" : "-";
    ring.cells.push_back(sign + world.node(member).name());
  }
  StateRow rows{"rows", {}};
  for (const auto& [key, cell] : state.rows) {
    if (cell.value && rows.cells.size() < kMaxDisplayed) {
      rows.cells.push_back(key + '=' + std::to_string(*cell.value));
    }
  }
  return {ring, rows};
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "cassandra";
  spec.paper = "A. Lakshman, P. Malik: Cassandra: A Decentralized Structured Storage System, 2010";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"register", "rw-register"};
  spec.clients.checkers = {{"rw-register", ""}};  // Batches are not isolated.
  spec.admin.commands = command_specs();
  spec.vocabulary.messages = messages_of<Coordinator, Replica, Membership>();
  spec.vocabulary.failpoints = {"proposal_accepted", "batch_logged"};
  spec.vocabulary.conditional_names = {{messages_of<ChangeRing, Bootstrap>(), kNeedsAnyCommand}};
  spec.vocabulary.roles.emplace();  // The protocol has no roles.
  spec.validate_settings = validate_settings;
  // The number of healthy nodes that leaves enough replicas of every key, also for a cas.
  spec.availability.min_healthy_nodes = [](const Settings& values, std::size_t nodes) {
    const Options options = parse_settings(settings, values);
    return nodes - options.replicas +
           std::max({options.required(options.read), options.required(options.write),
                     options.required(Level::serial)});
  };
  spec.fuzz = fuzz_spec;
  spec.boot = program_factory<Server>(options_of);
  spec.client = client_factory(options_of, make_client);
  spec.admin.run_command = [](const Cluster& cluster, sim::Node& admin, const Command& command) {
    return run_command(admin, options_of(cluster), command);
  };
  spec.properties = properties_factory<ClusterProperties>(options_of);
  spec.diagrams.watch_states = states_after<RowStored, RingChanged>(state_of);
  return spec;
}

}  // namespace ordeal::protocols::cassandra
