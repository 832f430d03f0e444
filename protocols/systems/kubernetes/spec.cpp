#include "protocols/systems/kubernetes/spec.hpp"

#include <memory>

#include "protocols/api/variant.hpp"
#include "protocols/systems/kubernetes/api_server.hpp"
#include "protocols/systems/kubernetes/client.hpp"
#include "protocols/systems/kubernetes/controllers.hpp"
#include "protocols/systems/kubernetes/kubelet.hpp"
#include "protocols/systems/kubernetes/properties.hpp"

namespace ordeal::protocols::kubernetes {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"update_without_version",
        "an update ignores the resource version: a controller's status undoes a client's change"},
       &Rules::update_checks_version},
      {{"watch_ignores_expiry",
        "a watch from a version that the cache no longer has skips the lost changes instead of "
        "failing: the watcher never learns of them"},
       &Rules::expired_watch_fails},
      {{"list_from_stale_cache",
        "an informer lists from any API server's watch cache: a restarted kubelet runs a pod that "
        "has moved (Kubernetes issue 59848)"},
       &Rules::informer_lists_consistently},
      {{"no_expectations",
        "a controller acts on a cache that lacks its own writes: it creates the same replicas "
        "again"},
       &Rules::loop_awaits_own_writes},
      {{"lease_trusts_timestamp",
        "a candidate compares the lease's renewal time with its own wall clock: clock skew gives "
        "two leaders"},
       &Rules::lease_uses_local_clock},
      {{"eviction_by_force",
        "the pods of an unreachable node are removed without its confirmation: they run twice"},
       &Rules::eviction_is_graceful},
      {{"delete_before_stop",
        "a kubelet removes a pod while its container is stopping: its successor starts too early"},
       &Rules::deletion_waits_for_container},
      {{"delete_without_uid",
        "a kubelet removes a pod by name only: a delayed request removes the running successor"},
       &Rules::deletion_checks_uid},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return consensus::with_settings(
      {Setting::choice("kind", options.kind,
                       {{"stateful_set", Kind::stateful_set},
                        {"replica_set", Kind::replica_set},
                        {"job", Kind::job}},
                       "the kind of the application that a client's write creates"),
       Setting::count("replicas", options.replicas,
                      "the number of pods of a new application, or of completions of a new job"),
       Setting::choice("reads", options.reads_from_cache, {{"etcd", false}, {"cache", true}},
                       "a client's read is linearizable, or is served by a watch cache"),
       Setting::count("watch_history", options.watch_history,
                      "changes that a watch cache keeps; a watch from an older version expires"),
       Setting::count("retention", options.etcd.options.retention,
                      "etcd's automatic compaction keeps at least this many revisions"),
       Setting::timeout("request_timeout", options.request_timeout,
                        "a request moves on to the next API server after this long"),
       Setting::timeout("lease_duration", options.lease_duration,
                        "a standby takes over when the leader's lease has not changed for this "
                        "long; the leader gives up after two thirds of it")
           .fixed(),
       Setting::timeout("node_grace", options.node_grace,
                        "a node without a heartbeat for this long is not ready; heartbeats are "
                        "four times as frequent"),
       Setting::duration("toleration", options.toleration,
                         "the pods of a node that is not ready are evicted after this long"),
       Setting::duration("stop_time", options.stop_time, "time that a container needs to stop"),
       Setting::duration("job_time", options.job_time, "time that the pod of a job runs")},
      options.etcd.group.options);
}

std::string validate_settings(const Settings& values, std::size_t) {
  const Options options = parse_settings(settings, values);
  if (options.server_timeout() > options.etcd.watch_hold()) return "";
  return "request_timeout must exceed 8/3 of consensus_timeout, or an API server gives up on a "
         "watch that etcd still holds";
}

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.rules = rules_of(variants(), cluster.variant);
  options.etcd.group.servers = cluster.group("etcd");
  options.api_servers = cluster.group("api");
  return options;
}

std::shared_ptr<const sim::ProgramFactory> boot(const Cluster& cluster, sim::NodeId node) {
  const Options options = options_of(cluster);
  if (cluster.is_in("etcd", node)) return etcd::member_program(options.etcd);
  if (cluster.is_in("api", node)) return sim::runs<ApiServer>(options);
  if (cluster.is_in("control", node)) return sim::runs<ControlPlane>(options);
  return sim::runs<Kubelet>(options);
}

// Reports the containers of each worker, and the pods in each watch cache.
void watch_states(sim::World& world, const StateCallback& report_state) {
  world.watch<ContainerChanged>([report_state](const ContainerChanged&, sim::Node& node) {
    StateRow row{"runs", {}};
    for (const auto& [name, container] : node.program<Kubelet>()->containers()) {
      if (container.state != Kubelet::ContainerState::exited) row.cells.push_back(name);
    }
    report_state(node, {row});
  });
  world.watch<CacheUpdated>([report_state](const CacheUpdated&, sim::Node& node) {
    StateRow row{"pods", {}};
    for (const Object* pod : all_of_kind(node.program<ApiServer>()->cache(), Kind::pod)) {
      row.cells.push_back(pod->name + (pod->node.empty() ? "" : " on " + pod->node) +
                          (pod->is_terminating ? ", terminating" : ""));
    }
    report_state(node, {row});
  });
}

template <std::size_t kNodes>
std::size_t needs_nodes(const Settings&, std::size_t) {
  return kNodes;
}

}  // namespace

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "kubernetes";
  spec.paper = "B. Burns and others: Borg, Omega, and Kubernetes, 2016";
  spec.groups = {{"worker", "runs a kubelet and its pods"},
                 {"api", "an API server with its watch cache", 2, 1000, needs_nodes<1>},
                 {"control", "runs a scheduler and a controller manager", 2, 1000, needs_nodes<1>},
                 {"etcd", "a member of etcd", 3, 1000, majority_of}};
  spec.components = [](const Settings&) {
    return std::vector<std::string>{"etcd", "scheduler", "controllers"};
  };
  spec.variants = variant_specs(variants());
  spec.settings = setting_specs(settings);
  spec.prerequisites = {
      {{"eviction_by_force", "delete_before_stop", "delete_without_uid"}, "kind", "stateful_set"},
      {{"delete_before_stop"}, "stop_time", "!0s"},
      {{"no_expectations"}, "kind", "!stateful_set"},
      {{"job_time"}, "kind", "job"}};
  spec.workloads = {"register"};
  spec.commands = command_specs();
  spec.messages = {"List",   "ObjectList",    "WatchObjects", "WatchEvents",
                   "Create", "Update",        "Delete",       "WriteResult",
                   "Range",  "RangeResponse", "Txn",          "TxnResponse",
                   "Watch",  "WatchResponse", "GetReadIndex", "ReadIndexResponse"};
  spec.failpoints = {"status_computed", "container_ended"};
  spec.roles = std::vector<std::string>{"standby"};
  spec.validate_settings = validate_settings;
  spec.min_healthy_nodes = needs_nodes<1>;
  spec.fuzz = fuzz_spec;
  spec.boot = boot;
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& client) {
    return make_client(machine, process, options_of(cluster), client);
  };
  spec.run_command = [](const Cluster& cluster, sim::Node& admin, const Command& command) {
    return run_command(admin, options_of(cluster), command);
  };
  spec.properties = [](const Cluster& cluster) {
    const Options options = options_of(cluster);
    auto properties = std::make_unique<CombinedProperties>();
    properties->add(std::make_unique<ClusterProperties>(cluster.world, options));
    etcd::add_properties(*properties, cluster.world, options.etcd);
    return properties;
  };
  spec.watch_states = watch_states;
  consensus::add_to_spec(spec);
  return spec;
}

}  // namespace ordeal::protocols::kubernetes
