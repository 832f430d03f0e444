#include "protocols/chandy_lamport/spec.hpp"

#include <algorithm>
#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/chandy_lamport/apps/locks.hpp"
#include "protocols/chandy_lamport/apps/mutex.hpp"
#include "protocols/chandy_lamport/apps/token.hpp"
#include "protocols/chandy_lamport/apps/transfers.hpp"
#include "protocols/chandy_lamport/apps/work.hpp"
#include "protocols/chandy_lamport/properties.hpp"

namespace ordeal::protocols::chandy_lamport {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"marker_after_message",
        "a marker is sent after the next application message instead of before it: the receiver "
        "counts that message as sent before the snapshot"},
       &Rules::marker_is_first},
      {{"channels_not_recorded",
        "only process states are recorded: messages in flight are missing from the snapshot, so "
        "pending work appears finished"},
       &Rules::channels_are_recorded},
      {{"markers_not_forwarded",
        "a process records its state but sends no markers: processes without a channel from the "
        "initiator never record, and the other channels are never closed"},
       &Rules::markers_are_forwarded},
      {{"snapshots_mixed_up",
        "a marker is attributed to the snapshot in progress, whatever its ID: two initiators "
        "corrupt each other's snapshots"},
       &Rules::snapshots_are_apart},
      {{"records_once",
        "a process reuses its first recorded state in every later snapshot: stable properties that "
        "become true later are never detected"},
       &Rules::records_anew},
  };
  return rows;
}

// A registered application, with the function that boots a snapshot layer for it.
struct AppSpec {
  std::string name;
  AppTable table;
  std::shared_ptr<const sim::Boot> (*boot)(const Options&);
};
template <class App>
AppSpec row(const std::string& name) {
  return {name, table_of<App>(), [](const Options& options) -> std::shared_ptr<const sim::Boot> {
            return sim::runs<Layer<App>>(options);
          }};
}
const AppSpec& app_of(const Cluster& cluster) {
  static const std::vector<AppSpec> rows = {
      row<Transfers>("transfers"), row<TokenRing>("token"), row<Diffusion>("work"),
      row<Locks>("locks"),         row<Mutex>("mutex"),
  };
  const std::string name = SettingsReader(cluster.settings).word("program", "transfers");
  const auto found = std::find_if(rows.begin(), rows.end(),
                                  [&](const AppSpec& each) { return each.name == name; });
  return *found;
}

std::optional<sim::Distribution> unless_never(const SettingsReader& settings,
                                              const std::string& name, sim::Duration least,
                                              sim::Duration greatest) {
  const auto span = settings.durations(name, sim::Distribution::uniform(least, greatest));
  if (span == sim::Distribution::uniform({}, {})) return std::nullopt;
  return span;
}

// Runs `{operator: snapshot, at: n1}` or `{operator: move, at: n1}`. Returns an error message, or
// an empty string on success.
template <class Question>
std::string ask(const Cluster& cluster, sim::Node& admin, const Command& command) {
  const auto at = command.words.find("at");
  sim::Node* node = at == command.words.end() ? nullptr : cluster.world.find(at->second);
  if (node == nullptr || node->id().value >= cluster.nodes.size()) {
    return command.name + " needs a node: {operator: " + command.name + ", at: n1}";
  }
  const auto answer = admin.call(node->id(), Question{}, std::chrono::seconds(1));
  return answer ? "" : node->name() + " does not answer";
}

std::string operate(const Cluster& cluster, sim::Node& admin, const Command& command) {
  return command.name == "snapshot" ? ask<TakeSnapshot>(cluster, admin, command)
                                    : ask<Move>(cluster, admin, command);
}

// Reports each snapshot's cut for diagrams: the point at which each process recorded its state.
void watch_cuts(sim::World& world, const CutCallback& report_cut) {
  world.watch<Recorded>([report_cut, &world](const Recorded& fact, const sim::Node&) {
    const std::string& initiator = world.node(fact.snapshot.initiator).name();
    report_cut("snapshot " + initiator + '/' + std::to_string(fact.snapshot.number), "");
  });
}

}  // namespace

Options options_of(const Cluster& cluster) {
  using std::chrono::milliseconds;
  const SettingsReader settings(cluster.settings);
  Options options;
  options.nodes = cluster.nodes;
  options.app = app_of(cluster).table;
  options.pace = unless_never(settings, "pace", milliseconds(1), milliseconds(20));
  options.every = unless_never(settings, "snapshot_every", milliseconds(100), milliseconds(500));
  options.initiators = settings.count("initiators", options.initiators);
  options.snapshot_timeout = settings.duration("patience", std::chrono::seconds(2));
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "chandy_lamport";
  spec.about =
      "Chandy-Lamport: consistent global snapshots of a running application, using markers";
  spec.paper =
      "K. M. Chandy, L. Lamport: Distributed Snapshots: Determining Global States of Distributed "
      "Systems, 1985";
  spec.variants = rows_of(variants());
  spec.prerequisites = {
      {{"initiators"}, "snapshot_every", "!0s"},
  };
  spec.settings = {
      {"program", "transfers|token|work|locks|mutex", "transfers",
       "the application to snapshot: money transfers, a token ring, shared work that terminates, "
       "locks that deadlock, or Lamport's mutual exclusion"},
      {"pace", "durations", "1ms..20ms",
       "interval between a process's spontaneous steps; 0s: no such steps"},
      {"snapshot_every", "durations", "100ms..500ms",
       "interval between an initiator's snapshots; 0s: no snapshots"},
      {"initiators", "count", "1", "number of processes that initiate snapshots, starting with n1"},
      {"patience", "duration", "2s",
       "a snapshot started at least this long before the end of the run must complete (liveness)"},
  };
  spec.commands = {
      {"snapshot", "starts a snapshot at a node", "{operator: snapshot, at: n1}", {{"at", "node"}}},
      {"move",
       "makes a node's application take one step",
       "{operator: move, at: n1}",
       {{"at", "node"}}},
  };
  spec.roles.emplace();  // the protocol has no roles
  spec.messages = {"Marker",      "Part",         "Transfer", "Token", "Work", "Timed",
                   "LockMessage", "TakeSnapshot", "Taken",    "Move",  "Moved"};
  spec.rare = {
      {{"Transfer"}, "program", "transfers"}, {{"Token"}, "program", "token"},
      {{"Work"}, "program", "work"},          {{"LockMessage"}, "program", "locks"},
      {{"Timed"}, "program", "mutex"},        {{"TakeSnapshot", "Taken", "Move", "Moved"}, "", ""},
  };
  spec.needs_fifo = true;
  spec.object = [](const Settings&, std::size_t nodes) -> std::string {
    return nodes < 2 ? "at least two processes are needed" : "";
  };
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return app_of(cluster).boot(options_of(cluster));
  };
  spec.operate = operate;
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<SnapshotProperties>(cluster, options_of(cluster));
  };
  spec.watch_cuts = watch_cuts;
  return spec;
}

}  // namespace ordeal::protocols::chandy_lamport
