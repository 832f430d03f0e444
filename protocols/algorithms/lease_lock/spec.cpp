#include "protocols/algorithms/lease_lock/spec.hpp"

#include <memory>

#include "protocols/algorithms/lease_lock/client.hpp"
#include "protocols/algorithms/lease_lock/properties.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"

namespace ordeal::protocols::lease_lock {
namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("restart_forgets_leases", options.rules.restart_waits,
              "a restarted or newly elected lock server grants locks immediately, while earlier "
              "holders are still writing"),
      Variant("token_without_sync", options.rules.token_is_synced,
              "a fencing token is issued before it is synced: after a crash it is issued again to "
              "another client"),
      Variant("writes_without_fence", options.rules.writes_are_fenced,
              "files do not check fencing tokens: a paused lock holder overwrites its successor's "
              "write"),
      Variant("fence_without_sync", options.rules.fence_is_synced,
              "a file's highest fencing token is kept only in memory: after a crash a stale holder "
              "can write"),
      Variant("failover_keeps_old_timers", options.rules.old_timers_are_discarded,
              "a lock server that becomes the leader again trusts its old lease timers: it grants "
              "a lock that another leader has just granted")
          .needs_other_than(options.lock_servers, 1),
  };
}

std::vector<Setting> settings(Options& options) {
  return consensus::with_settings(
      {Setting::duration("lease", options.lease,
                         "lease duration: a lock is released automatically after this long")
           .fixed(),
       Setting::count(
           "lock_servers", options.lock_servers,
           "this many nodes, from n1 on, replicate the locks; the others store the files")},
      options.group.options);
}

std::string validate_settings(const Settings& values, std::size_t nodes) {
  const std::uint64_t lock_servers = parse_settings(settings, values).lock_servers;
  if (lock_servers == 0) return "lock_servers must be at least 1";
  if (nodes > lock_servers) return "";
  return "at least " + std::to_string(lock_servers + 1) +
         " nodes are needed: " + std::to_string(lock_servers) +
         " for the locks (lock_servers), and 1 for the files";
}

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  for (const sim::NodeId node : cluster.nodes) {
    const bool is_lock_server = options.group.servers.size() < options.lock_servers;
    (is_lock_server ? options.group.servers : options.file_servers).push_back(node);
  }
  return options;
}

std::unique_ptr<Properties> properties_of(const Cluster& cluster) {
  const consensus::Group group = options_of(cluster).group;
  auto properties = std::make_unique<CombinedProperties>();
  properties->add(std::make_unique<LockProperties>(cluster.world, group.servers));
  properties->add(std::make_unique<fenced_files::FileProperties>(cluster.world));
  group.add_properties(*properties, cluster.world);
  return properties;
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
  fenced_files::watch_states(world, report_state);
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "lease_lock";
  spec.paper =
      "C. Gray, D. Cheriton: Leases: An Efficient Fault-Tolerant Mechanism for Distributed File "
      "Cache Consistency, 1989";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"lock"};
  spec.vocabulary.messages = messages_of<Acquire, Release, fenced_files::FileServer>();
  spec.validate_settings = validate_settings;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    const Options options = options_of(cluster);
    return options.group.has(node) ? sim::runs<LockServer>(options)
                                   : sim::runs<fenced_files::FileServer>(options.rules);
  };
  spec.client = client_factory<LockClient>(options_of);
  spec.properties = properties_of;
  spec.diagrams.watch_states = watch_states;
  consensus::add_to_spec(spec);
  return spec;
}

}  // namespace ordeal::protocols::lease_lock
