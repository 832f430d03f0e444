#include "protocols/timestamps/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"
#include "protocols/timestamps/client.hpp"
#include "protocols/timestamps/properties.hpp"
#include "protocols/timestamps/shard.hpp"

namespace ordeal::protocols::timestamps {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"answer_at_once",
        "commit wait is skipped: a later transaction on a slower clock gets an earlier timestamp"},
       &Rules::uncertainty_is_waited_out},
      {{"read_past_the_prepared",
        "a read does not wait for prepared transactions that may commit below its timestamp: it "
        "sees only part of one"},
       &Rules::reader_waits_for_prepared},
      {{"commit_below_reads",
        "a commit gets a timestamp below that of an earlier read: the read has missed it"},
       &Rules::reads_bind},
      {{"crash_forgets_reads",
        "a shard forgets its read timestamps in a crash: a commit gets a timestamp below that of "
        "an earlier read"},
       &Rules::reads_bind_over_crashes},
      {{"commit_unseen",
        "a transaction commits although a value that it read was overwritten: the other update is "
        "lost"},
       &Rules::versions_are_compared},
  };
  return rows;
}

std::vector<StateRow> state_of(const Shard& shard) {
  StateRow row{"stored", {}, 0};
  for (const auto& [key, versions] : shard.store()) {
    row.cells.push_back(state_cell(key, versions.back().value));
  }
  return {row};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  world.watch<Concluded>([report_state](const Concluded&, sim::Node& node) {
    if (const auto* shard = node.program<Shard>()) report_state(node, state_of(*shard));
  });
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  options.nodes = cluster.nodes;
  options.uncertainty = settings.duration("uncertainty", options.uncertainty);
  options.answer_timeout = settings.duration("answer_timeout", options.answer_timeout);
  options.inquiry_interval = settings.duration("inquiry_interval", options.inquiry_interval);
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "timestamps";
  spec.about =
      "Spanner: a sharded MVCC store, with transactions ordered by TrueTime or hybrid clocks";
  spec.paper =
      "J. Corbett and others: Spanner: Google's Globally-Distributed Database, 2012; hybrid "
      "clocks: "
      "S. Kulkarni and others, 2014";
  spec.variants = rows_of(variants());
  spec.prerequisites = {
      {{"answer_at_once"}, "uncertainty", "!0s"},
  };
  spec.settings = {
      {"uncertainty", "duration", "7ms",
       "TrueTime's bound on clock error, which commits wait out; 0ms: hybrid logical clocks, "
       "without commit wait"},
      {"answer_timeout", "timeout", "50ms",
       "timeout for a reply; must exceed a round trip and a sync"},
      {"inquiry_interval", "timeout", "100ms",
       "a participant asks for a transaction's outcome after this long without a message about it"},
  };
  spec.workloads = {"list-append", "rw-register", "bank"};
  spec.messages = {"Read", "ReadAt",  "Seen",   "Commit", "Known",
                   "Vote", "Prepare", "Decide", "Inquire"};
  spec.roles = std::vector<std::string>{};
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Shard>(options_of(cluster));
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<TimestampClient>(machine, process, client, options_of(cluster));
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<TimestampProperties>(cluster.world, options_of(cluster));
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::timestamps
