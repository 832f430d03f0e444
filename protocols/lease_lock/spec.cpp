#include "protocols/lease_lock/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lease_lock/client.hpp"
#include "protocols/lease_lock/file_server.hpp"
#include "protocols/lease_lock/properties.hpp"

namespace ordeal::protocols::lease_lock {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"restart_forgets_leases",
        "a restarted lock server grants locks immediately, while earlier holders are still "
        "writing"},
       &Rules::restart_waits},
      {{"token_without_sync",
        "a fencing token is issued before it is synced: after a crash it is issued again to "
        "another client"},
       &Rules::token_is_synced},
      {{"writes_without_fence",
        "files do not check fencing tokens: a paused lock holder overwrites its successor's write"},
       &Rules::writes_are_fenced},
      {{"fence_without_sync",
        "a file's highest fencing token is kept only in memory: after a crash a stale holder can "
        "write"},
       &Rules::fence_is_synced},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::duration("lease", options.lease,
                        "lease duration: a lock is released automatically after this long"),
  };
}

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

// Reports each lock's holder and token, and each file's value and token, for display.
void watch_states(sim::World& world, const StateCallback& report_state) {
  using Holders = std::map<std::string, Granted>;
  const auto holders = std::make_shared<Holders>();
  const auto report_holders = [report_state, holders](const sim::Node& server) {
    std::vector<StateRow> rows;
    for (const auto& [lock, granted] : *holders) {
      rows.push_back({lock + " held by process", {std::to_string(granted.holder)}});
      rows.push_back({lock + " token", {std::to_string(granted.token)}});
    }
    report_state(server, rows);
  };
  world.watch<Granted>([=](const Granted& event, sim::Node& server) {
    (*holders)[event.lock] = event;
    report_holders(server);
  });
  world.watch<LockReleased>([=](const LockReleased& event, sim::Node& server) {
    const auto held = holders->find(event.lock);
    if (held != holders->end() && held->second.token == event.token) holders->erase(held);
    report_holders(server);
  });
  world.watch<WriteAccepted>([report_state](const WriteAccepted&, sim::Node& node) {
    const FileServer* file_server = node.program<FileServer>();
    if (file_server == nullptr) return;
    std::vector<StateRow> rows;
    for (const auto& [file, last] : file_server->files()) {
      rows.push_back({file, {std::to_string(last.value)}});
      rows.push_back({file + " token", {std::to_string(last.token)}});
    }
    report_state(node, rows);
  });
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "lease_lock";
  spec.about = "a lock service with leases, and fencing tokens to reject stale lock holders";
  spec.paper =
      "C. Gray, D. Cheriton: Leases: An Efficient Fault-Tolerant Mechanism for Distributed File "
      "Cache Consistency, 1989";
  spec.variants = variant_specs(variants());
  spec.settings = setting_specs(settings);
  spec.workloads = {"lock"};
  spec.roles.emplace();  // the protocol has no roles
  spec.messages = {"Acquire",  "Grant",   "Release",   "Released",
                   "ReadFile", "Content", "WriteFile", "Written"};
  spec.validate_settings = [](const Settings&, std::size_t nodes) {
    return nodes >= 2 ? "" : "two nodes are needed: n1 grants the locks, the others keep the files";
  };
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    const Options options = options_of(cluster);
    return node == cluster.nodes.front() ? sim::runs<LockServer>(options)
                                         : sim::runs<FileServer>(options);
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<LockClient>(cluster, machine, process, options_of(cluster), client);
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<LockProperties>(cluster);
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::lease_lock
