#include "protocols/algorithms/abd/spec.hpp"

#include <memory>

#include "protocols/algorithms/abd/properties.hpp"
#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"

namespace ordeal::protocols::abd {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"read_without_write_back",
        "a read skips the write-back to a majority: a later read may return an older value"},
       &Rules::read_writes_back},
      {{"write_without_read",
        "a writer uses a local counter instead of querying the highest tag: its write gets a stale "
        "tag and is lost"},
       &Rules::write_reads_first},
      {{"quorum_of_half",
        "a round ends when half of the replicas have replied: two quorums may not intersect"},
       &Rules::quorum_is_majority},
      {{"older_replaces_newer",
        "a replica stores a value without comparing tags: a delayed message undoes a newer write"},
       &Rules::newer_is_kept},
      {{"update_without_sync",
        "a replica acknowledges an update before syncing it: a crash loses the update"},
       &Rules::update_is_synced},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::timeout("round_timeout", options.round_timeout,
                       "a round is retried if no majority replies within this time"),
  };
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.replicas = cluster.nodes;
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "abd";
  spec.needs_node_per_client = true;
  spec.paper =
      "H. Attiya, A. Bar-Noy, D. Dolev: Sharing Memory Robustly in Message-Passing "
      "Systems, 1995";
  spec.variants = variant_specs(variants());
  spec.settings = setting_specs(settings);
  spec.workloads = {"register"};
  spec.unsupported_functions = {"cas", "delete"};
  spec.roles.emplace();  // the protocol has no roles
  spec.messages = {"Query", "Tagged", "Update", "Updated"};
  spec.failpoints = {"update_unsynced"};
  spec.min_healthy_nodes = [](const Settings&, std::size_t nodes) { return nodes / 2 + 1; };
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Replica>(options_of(cluster).rules);
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<Process>(machine, process, options_of(cluster), client);
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<AbdProperties>(cluster);
  };
  return spec;
}

}  // namespace ordeal::protocols::abd
