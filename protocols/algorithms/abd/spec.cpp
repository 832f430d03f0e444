#include "protocols/algorithms/abd/spec.hpp"

#include <memory>

#include "protocols/algorithms/abd/properties.hpp"
#include "protocols/api/factories.hpp"
#include "protocols/api/variant.hpp"

namespace ordeal::protocols::abd {
namespace {

std::vector<Variant> variants(Options& options) {
  return {
      Variant("read_without_write_back", options.rules.read_writes_back,
              "a read skips the write-back to a majority: a later read may return an older value"),
      Variant("write_without_read", options.rules.write_reads_first,
              "a writer uses a local counter instead of querying the highest tag: its write gets a "
              "stale tag and is lost"),
      Variant("quorum_of_half", options.rules.quorum_is_majority,
              "a round ends when half of the replicas have replied: two quorums may not intersect"),
      Variant("older_replaces_newer", options.rules.newer_is_kept,
              "a replica stores a value without comparing tags: a delayed message undoes a newer "
              "write"),
      Variant("update_without_sync", options.rules.update_is_synced,
              "a replica acknowledges an update before syncing it: a crash loses the update"),
  };
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::timeout("round_timeout", options.round_timeout,
                       "a round is retried if no majority replies within this time"),
  };
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_options(settings, variants, cluster);
  options.replicas = cluster.nodes;
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "abd";
  spec.clients.needs_node_per_client = true;
  spec.paper =
      "H. Attiya, A. Bar-Noy, D. Dolev: Sharing Memory Robustly in Message-Passing "
      "Systems, 1995";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"register"};
  spec.clients.unsupported_functions = {"cas", "delete"};
  spec.vocabulary.roles.emplace();  // the protocol has no roles
  spec.vocabulary.messages = messages_of<Replica>();
  spec.vocabulary.failpoints = {"update_unsynced"};
  spec.availability.min_healthy_nodes = majority_of;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Replica>(options_of(cluster).rules);
  };
  spec.client = client_factory<Process>(options_of);
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<AbdProperties>(cluster);
  };
  return spec;
}

}  // namespace ordeal::protocols::abd
