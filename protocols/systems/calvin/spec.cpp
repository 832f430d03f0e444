#include "protocols/systems/calvin/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/lib/state_cell.hpp"
#include "protocols/systems/calvin/client.hpp"
#include "protocols/systems/calvin/properties.hpp"
#include "protocols/systems/calvin/scheduler.hpp"
#include "protocols/systems/calvin/sequencer.hpp"

namespace ordeal::protocols::calvin {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"order_without_sync",
        "the sequencer sends an entry before syncing it: after a crash its log position is reused"},
       &Rules::log_is_synced},
      {{"sequence_duplicates",
        "a retried transaction gets a second log position: it is executed twice"},
       &Rules::deduplicate_submissions},
      {{"lock_in_arrival_order",
        "locks are granted in arrival order, not log order: two nodes execute in different orders"},
       &Rules::lock_in_log_order},
      {{"ignore_remote_abort",
        "a node executes its part without checking that the other nodes can execute theirs: money "
        "is created"},
       &Rules::abort_everywhere},
      {{"ignore_client_position",
        "a read that bypasses the log omits the client's last log position: it may miss the "
        "client's own write"},
       &Rules::monotonic_snapshots},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("reads", options.reads_bypass_log, {{"log", false}, {"snapshot", true}},
                      "read-only transactions are also ordered in the log, or bypass it and "
                      "read at a position that has been executed"),
      Setting::timeout("rpc_timeout", options.rpc_timeout,
                       "a request is retried after this timeout; must exceed a round trip and a "
                       "sync"),
  };
}

std::vector<StateRow> state_of(const Scheduler& scheduler) {
  StateRow row{"executed through " + std::to_string(scheduler.finished()), {}, 0};
  for (const auto& [key, versions] : scheduler.store()) {
    row.cells.push_back(state_cell(key, versions.back().second));
  }
  return {row};
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  world.watch<Finished>([report_state](const Finished&, sim::Node& node) {
    if (const auto* scheduler = node.program<Scheduler>()) report_state(node, state_of(*scheduler));
  });
}

// Groups each transaction's commit or abort events across all nodes, for diagrams.
void watch_cuts(sim::World& world, const CutCallback& report_state) {
  world.watch<Finished>([report_state](const Finished& event, const sim::Node&) {
    report_state("position " + std::to_string(event.index),
                 event.is_committed ? "commits" : "aborts");
  });
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.sequencer = cluster.nodes.front();
  options.schedulers.assign(cluster.nodes.begin() + 1, cluster.nodes.end());
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "calvin";
  spec.about =
      "Calvin: a partitioned store that orders transactions, then runs them deterministically";
  spec.paper =
      "A. Thomson and others: Calvin: Fast Distributed Transactions for Partitioned Database "
      "Systems, 2012";
  spec.variants = variant_specs(variants());
  spec.prerequisites = {
      {{"ignore_client_position"}, "reads", "snapshot"},
      {{"ignore_remote_abort"}, kNeedsWorkload, "bank"},
  };
  spec.settings = setting_specs(settings);
  spec.workloads = {"list-append", "rw-register", "bank"};
  spec.messages = {"Submit",  "Ordered", "Fetch",    "Batch",  "AskConsent",
                   "Consent", "Collect", "Executed", "ReadAt", "Seen"};
  spec.roles = {{"sequencer", "scheduler"}};
  spec.validate_settings = [](const Settings&, std::size_t nodes) -> std::string {
    return nodes < 2 ? "at least two nodes are needed: a sequencer and a scheduler" : "";
  };
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster,
                 sim::NodeId node) -> std::shared_ptr<const sim::ProgramFactory> {
    const Options options = options_of(cluster);
    if (node == options.sequencer) return sim::runs<Sequencer>(options);
    return sim::runs<Scheduler>(options);
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<CalvinClient>(machine, process, client, options_of(cluster));
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<CalvinProperties>(cluster.world, options_of(cluster));
  };
  spec.watch_states = watch_states;
  spec.watch_cuts = watch_cuts;
  return spec;
}

}  // namespace ordeal::protocols::calvin
