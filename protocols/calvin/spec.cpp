#include "protocols/calvin/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/calvin/client.hpp"
#include "protocols/calvin/properties.hpp"
#include "protocols/calvin/scheduler.hpp"
#include "protocols/calvin/sequencer.hpp"
#include "protocols/lib/state_cell.hpp"

namespace ordeal::protocols::calvin {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"order_without_sync",
        "the sequencer sends an entry before syncing it: after a crash its log position is reused"},
       &Rules::order_is_synced},
      {{"place_each_copy",
        "a retried transaction gets a second log position: it is executed twice"},
       &Rules::entry_has_one_place},
      {{"first_come_first_served",
        "locks are granted in arrival order, not log order: two nodes execute in different orders"},
       &Rules::locks_follow_the_log},
      {{"each_for_itself",
        "a node executes its part without checking that the other nodes can execute theirs: money "
        "is created"},
       &Rules::all_consent},
      {{"forget_the_position",
        "a read that bypasses the log omits the client's last log position: it may miss the "
        "client's own write"},
       &Rules::position_is_kept},
  };
  return rows;
}

std::vector<StateRow> state_of(const Scheduler& scheduler) {
  StateRow row{"behind " + std::to_string(scheduler.finished()), {}, 0};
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
  world.watch<Finished>([report_state](const Finished& fact, const sim::Node&) {
    report_state("place " + std::to_string(fact.index), fact.is_committed ? "commits" : "aborts");
  });
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  options.sequencer = cluster.nodes.front();
  options.schedulers.assign(cluster.nodes.begin() + 1, cluster.nodes.end());
  options.reads_beside_the_log = settings.word("reads", "log") == "beside";
  options.answer_timeout = settings.duration("answer_timeout", options.answer_timeout);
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
  spec.variants = rows_of(variants());
  spec.prerequisites = {
      {{"forget_the_position"}, "reads", "beside"},
      {{"each_for_itself"}, kNeedsWorkload, "bank"},
  };
  spec.settings = {
      {"reads", "log|beside", "log",
       "read-only transactions are also ordered in the log, or bypass it and read at a position "
       "that has been executed"},
      {"answer_timeout", "timeout", "50ms",
       "a request is retried after this timeout; must exceed a round trip and a sync"},
  };
  spec.workloads = {"list-append", "rw-register", "bank"};
  spec.messages = {"Submit",  "Ordered", "Fetch",    "Batch",  "AskConsent",
                   "Consent", "Collect", "Executed", "ReadAt", "Seen"};
  spec.roles = {{"sequencer", "scheduler"}};
  spec.object = [](const Settings&, std::size_t nodes) -> std::string {
    return nodes < 2 ? "at least two nodes are needed: a sequencer and a scheduler" : "";
  };
  spec.boot = [](const Cluster& cluster, sim::NodeId node) -> std::shared_ptr<const sim::Boot> {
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
