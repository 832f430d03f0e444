#include "protocols/algorithms/chandy_lamport/spec.hpp"

#include <memory>

#include "protocols/algorithms/chandy_lamport/apps/locks.hpp"
#include "protocols/algorithms/chandy_lamport/apps/mutex.hpp"
#include "protocols/algorithms/chandy_lamport/apps/token.hpp"
#include "protocols/algorithms/chandy_lamport/apps/transfers.hpp"
#include "protocols/algorithms/chandy_lamport/apps/work.hpp"
#include "protocols/algorithms/chandy_lamport/properties.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"

namespace ordeal::protocols::chandy_lamport {
namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("marker_after_message", options.rules.marker_is_first,
              "a marker is sent after the next application message instead of before it: the "
              "receiver counts that message as sent before the snapshot"),
      Variant("channels_not_recorded", options.rules.channels_are_recorded,
              "only process states are recorded: messages in flight are missing from the snapshot, "
              "so pending work appears finished"),
      Variant("markers_not_forwarded", options.rules.markers_are_forwarded,
              "a process records its state but sends no markers: processes without a channel from "
              "the initiator never record, and the other channels are never closed"),
      Variant("snapshots_mixed_up", options.rules.snapshots_are_separate,
              "a marker is attributed to the snapshot in progress, regardless of its ID: two "
              "initiators corrupt each other's snapshots"),
      Variant("records_once", options.rules.records_each_snapshot,
              "a process reuses its first recorded state in every later snapshot: stable "
              "properties that become true later are never detected"),
  };
}

// A registered application, with the function that boots a snapshot layer for it.
struct AppSpec {
  std::string name;
  ErasedApp table;
  std::shared_ptr<const sim::ProgramFactory> (*boot)(const Options&);
};
template <class App>
AppSpec app_spec(const std::string& name) {
  return {name, erase_app_type<App>(),
          [](const Options& options) -> std::shared_ptr<const sim::ProgramFactory> {
            return sim::runs<Layer<App>>(options);
          }};
}
const std::vector<AppSpec>& apps() {
  static const std::vector<AppSpec> rows = {
      app_spec<Transfers>("transfers"), app_spec<TokenRing>("token"), app_spec<Diffusion>("work"),
      app_spec<Locks>("locks"),         app_spec<Mutex>("mutex"),
  };
  return rows;
}

std::vector<Alternative<std::size_t>> app_names() {
  std::vector<Alternative<std::size_t>> names;
  for (const AppSpec& app : apps()) names.push_back({app.name, names.size()});
  return names;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("program", options.app_index, app_names(),
                      "the application to snapshot: money transfers, a token ring, shared work "
                      "that terminates, locks that deadlock, or Lamport's mutual exclusion"),
      Setting::duration_range("step_interval", options.step_interval,
                              "interval between a process's spontaneous steps; 0s: no such steps"),
      Setting::duration_range("snapshot_every", options.snapshot_every,
                              "interval between an initiator's snapshots; 0s: no snapshots"),
      Setting::count("initiators", options.initiators,
                     "number of processes that initiate snapshots, starting with n1")
          .needs_nonzero(options.snapshot_every),
      Setting::duration("snapshot_timeout", options.snapshot_timeout,
                        "a snapshot started at least this long before the end of the run must "
                        "complete (liveness)"),
  };
}

// Runs `{operator: snapshot, at: n1}` or `{operator: move, at: n1}`.
template <class AdminRequest>
CommandStatus call_node(const Cluster& cluster, sim::Node& admin, const Command& command) {
  const auto at = command.args.find("at");
  sim::Node* node = at == command.args.end() ? nullptr : cluster.world.find(at->second);
  if (node == nullptr || node->id().value >= cluster.nodes.size()) {
    return command.name + " needs a node: {operator: " + command.name + ", at: n1}";
  }
  const auto reply = admin.call(node->id(), AdminRequest{}, std::chrono::seconds(1));
  return reply ? CommandStatus() : node->name() + " did not reply";
}

CommandStatus run_command(const Cluster& cluster, sim::Node& admin, const Command& command) {
  return command.name == "snapshot" ? call_node<TakeSnapshot>(cluster, admin, command)
                                    : call_node<Move>(cluster, admin, command);
}

// Reports each snapshot's cut for diagrams: the point at which each process recorded its state.
void watch_cuts(sim::World& world, const CutCallback& report_cut) {
  world.watch<Recorded>([report_cut, &world](const Recorded& event, const sim::Node&) {
    const std::string& initiator = world.node(event.snapshot.initiator).name();
    report_cut("snapshot " + initiator + '/' + std::to_string(event.snapshot.number), "");
  });
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.nodes = cluster.nodes;
  options.app = apps()[options.app_index].table;
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "chandy_lamport";
  spec.paper =
      "K. M. Chandy, L. Lamport: Distributed Snapshots: Determining Global States of Distributed "
      "Systems, 1985";
  declare_options(spec, settings, variants);
  spec.admin.commands = {
      {"snapshot", "starts a snapshot at a node", "{operator: snapshot, at: n1}", {{"at", "node"}}},
      {"move",
       "makes a node's application take one step",
       "{operator: move, at: n1}",
       {{"at", "node"}}},
  };
  spec.vocabulary.roles.emplace();  // the protocol has no roles
  spec.vocabulary.messages =
      messages_of<Marker, Part, Transfer, Token, Work, Timed, LockMessage, TakeSnapshot, Move>();
  spec.vocabulary.conditional_names = {
      {messages_of<Transfer>(), "program", "transfers"},
      {messages_of<Token>(), "program", "token"},
      {messages_of<Work>(), "program", "work"},
      {messages_of<LockMessage>(), "program", "locks"},
      {messages_of<Timed>(), "program", "mutex"},
      {messages_of<TakeSnapshot, Move>(), kNeedsAnyCommand},
  };
  spec.needs_fifo = true;
  spec.validate_settings = [](const Settings&, std::size_t nodes) -> std::string {
    return nodes < 2 ? "at least two processes are needed" : "";
  };
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    const Options options = options_of(cluster);
    return apps()[options.app_index].boot(options);
  };
  spec.admin.run_command = run_command;
  spec.properties = properties_factory<SnapshotProperties>(options_of);
  spec.diagrams.watch_cuts = watch_cuts;
  return spec;
}

}  // namespace ordeal::protocols::chandy_lamport
