#include "protocols/systems/spanner/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"
#include "protocols/systems/spanner/client.hpp"
#include "protocols/systems/spanner/properties.hpp"
#include "protocols/systems/spanner/shard.hpp"

namespace ordeal::protocols::spanner {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"skip_commit_wait",
        "commit wait is skipped: a later transaction on a slower clock gets an earlier timestamp"},
       &Rules::commit_wait},
      {{"read_ignores_prepared",
        "a read does not wait for prepared transactions that may commit below its timestamp: it "
        "sees only part of one"},
       &Rules::reader_waits_for_prepared},
      {{"commit_below_reads",
        "a commit gets a timestamp below that of an earlier read: the read has missed it"},
       &Rules::commit_above_max_read_ts},
      {{"crash_forgets_reads",
        "a shard forgets its read timestamps in a crash: a commit gets a timestamp below that of "
        "an earlier read"},
       &Rules::max_read_ts_is_durable},
      {{"skip_read_validation",
        "a transaction commits although a value that it read was overwritten: the other update is "
        "lost"},
       &Rules::reads_are_validated},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::duration("uncertainty", options.uncertainty,
                        "TrueTime's bound on clock error, which commits wait out; 0ms: hybrid "
                        "logical clocks, without commit wait"),
      Setting::timeout("rpc_timeout", options.rpc_timeout,
                       "timeout for a reply; must exceed a round trip and a sync"),
      Setting::timeout("inquiry_interval", options.inquiry_interval,
                       "a participant asks for a transaction's outcome after this long without a "
                       "message about it"),
  };
}

std::vector<StateRow> state_of(const Shard& shard) {
  StateRow row{"stored", {}, 0};
  for (const auto& [key, versions] : shard.store()) {
    row.cells.push_back(state_cell(key, versions.back().value));
  }
  return {row};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  world.watch<OutcomeApplied>([report_state](const OutcomeApplied&, sim::Node& node) {
    if (const auto* shard = node.program<Shard>()) report_state(node, state_of(*shard));
  });
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.nodes = cluster.nodes;
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "spanner";
  spec.about =
      "Spanner: a sharded MVCC store, with transactions ordered by TrueTime or hybrid clocks";
  spec.paper =
      "J. Corbett and others: Spanner: Google's Globally-Distributed Database, 2012; hybrid "
      "clocks: "
      "S. Kulkarni and others, 2014";
  spec.variants = variant_specs(variants());
  spec.prerequisites = {
      {{"skip_commit_wait"}, "uncertainty", "!0s"},
  };
  spec.settings = setting_specs(settings);
  spec.workloads = {"list-append", "rw-register", "bank"};
  spec.messages = {"Read", "ReadAt",  "Seen",   "Commit", "Known",
                   "Vote", "Prepare", "Decide", "Inquire"};
  spec.roles = std::vector<std::string>{};
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Shard>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<SpannerClient>(machine, process, client, options_of(cluster));
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<SpannerProperties>(cluster.world, options_of(cluster));
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::spanner
