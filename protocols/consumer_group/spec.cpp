#include "protocols/consumer_group/spec.hpp"

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/consumer_group/client.hpp"
#include "protocols/consumer_group/consumer.hpp"
#include "protocols/consumer_group/properties.hpp"

namespace ordeal::protocols::consumer_group {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"assign_before_revoke",
        "a new member is assigned partitions that other members have not released: two consumers "
        "process one partition"},
       &Rules::rebalance_waits},
      {{"no_session_timeout",
        "a crashed member is never expelled: the next rebalance waits for it forever"},
       &Rules::expel_on_session_timeout},
      {{"zombie_commits",
        "an expelled consumer can still commit offsets: records that its successor processed are "
        "processed again"},
       &Rules::commit_is_fenced},
      {{"commit_last_offset",
        "the last record's offset is committed instead of the next offset: each rebalance repeats "
        "a record"},
       &Rules::commit_next_offset},
      {{"start_at_log_end",
        "a partition's new owner starts at the end of the log: records that arrived during the "
        "rebalance are skipped"},
       &Rules::resumes_at_commit},
      {{"retry_stores_twice", "output whose acknowledgment was lost is resent and written twice"},
       &Rules::deduplicate_retries},
  };
  return rows;
}

std::vector<Setting> settings(Options& options) {
  return {
      Setting::choice("commit", options.commit,
                      {{"before", CommitPoint::before},
                       {"after", CommitPoint::after},
                       {"with_output", CommitPoint::with_output}},
                      "the offset is committed before a batch is processed (at most once), "
                      "after its output is written (at least once), or in one transaction with "
                      "it (exactly once)"),
      Setting::count("partitions", options.partitions,
                     "number of input partitions; a record's partition is its value modulo "
                     "this number"),
      Setting::count("batch_max", options.batch_max,
                     "maximum records per fetch (max.poll.records)"),
      Setting::duration("work", options.work, "time that a consumer needs to process one record"),
      Setting::timeout("poll", options.poll, "polling interval of an idle consumer"),
      Setting::timeout("session", options.session,
                       "a member that does not fetch for this long is expelled (combines "
                       "session.timeout.ms and max.poll.interval.ms)"),
      Setting::timeout("request_timeout", options.request_timeout,
                       "a request is retried after this timeout"),
  };
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  world.watch<OwnershipChanged>([report_state](const OwnershipChanged& event, sim::Node& node) {
    StateRow row{"partitions", {}, 0};
    for (const auto& [partition, offset] : event.assignment.positions) {
      row.cells.push_back(std::to_string(partition));
    }
    report_state(node, {row});
  });
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  // The broker is the first node after the consumers; `ProtocolSpec::add_auxiliary_nodes` adds it.
  options.broker = sim::NodeId{static_cast<std::uint32_t>(cluster.nodes.size())};
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "consumer_group";
  spec.about = "Kafka consumer groups: at-most-once, at-least-once or exactly-once processing";
  spec.paper =
      "G. Wang and others: Consistency and Completeness: Rethinking Distributed Stream Processing "
      "in Apache Kafka, 2021";
  spec.variants = variant_specs(variants());
  spec.settings = setting_specs(settings);
  spec.workloads.emplace_back("set");
  // The output lags behind the input, and `commit` determines whether it may repeat or skip
  // records.
  spec.checkers = {{"set", ""}};
  spec.messages = {"Produce",    "Produced", "Read",    "Output", "JoinGroup",
                   "Assignment", "Fetch",    "Fetched", "Store",  "Stored"};
  spec.failpoints = {"output_unwritten", "output_written"};
  spec.roles = std::vector<std::string>{"joining", "consumer"};
  spec.role_number = "generation";
  spec.min_healthy_nodes = [](const Settings&, std::size_t) { return std::size_t{1}; };
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Consumer>(options_of(cluster));
  };
  spec.add_auxiliary_nodes = [](const Cluster& cluster) {
    const auto boot = sim::runs<Broker>(options_of(cluster));
    cluster.world.start(cluster.world.add_node("broker", boot).id());
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) {
    return std::make_unique<Producer>(machine, process, options_of(cluster), client);
  };
  spec.properties = [](const Cluster& cluster) {
    return std::make_unique<GroupProperties>(cluster.world, options_of(cluster));
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::consumer_group
