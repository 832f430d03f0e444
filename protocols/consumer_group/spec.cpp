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
      {{"assign_at_once",
        "a new member is assigned partitions that other members have not released: two consumers "
        "process one partition"},
       &Rules::rebalance_waits},
      {{"keep_the_silent",
        "a crashed member is never expelled: the next rebalance waits for it forever"},
       &Rules::silent_are_expelled},
      {{"zombie_commits",
        "an expelled consumer can still commit offsets: records that its successor processed are "
        "processed again"},
       &Rules::commit_is_fenced},
      {{"commit_last_offset",
        "the last record's offset is committed instead of the next offset: each rebalance repeats "
        "a record"},
       &Rules::offset_is_next},
      {{"start_at_the_end",
        "a partition's new owner starts at the end of the log: records that arrived during the "
        "rebalance are skipped"},
       &Rules::resumes_at_commit},
      {{"retry_stores_twice", "output whose acknowledgment was lost is resent and written twice"},
       &Rules::retry_counts_once},
  };
  return rows;
}

std::vector<SettingSpec> settings() {
  return {
      {"commit", "before|after|with_output", "after",
       "the offset is committed before a batch is processed (at most once), after its output is "
       "written (at least once), or in one transaction with it (exactly once)"},
      {"partitions", "count", "3",
       "number of input partitions; a record's partition is its value modulo this number"},
      {"batch_max", "count", "10", "maximum records per fetch (max.poll.records)"},
      {"work", "duration", "2ms", "time that a consumer needs to process one record"},
      {"poll", "timeout", "100ms", "polling interval of an idle consumer"},
      {"session", "timeout", "600ms",
       "a member that does not fetch for this long is expelled (combines session.timeout.ms and "
       "max.poll.interval.ms)"},
      {"request_timeout", "timeout", "100ms", "a request is retried after this timeout"},
  };
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  world.watch<Owns>([report_state](const Owns& fact, sim::Node& node) {
    StateRow row{"partitions", {}, 0};
    for (const auto& [partition, offset] : fact.assignment.positions) {
      row.cells.push_back(std::to_string(partition));
    }
    report_state(node, {row});
  });
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  // The broker is the first node after the consumers; `ProtocolSpec::add_auxiliary_nodes` adds it.
  options.broker = sim::NodeId{static_cast<std::uint32_t>(cluster.nodes.size())};
  const std::string commit = settings.word("commit", "after");
  if (commit == "before") options.commit = CommitPoint::before;
  if (commit == "with_output") options.commit = CommitPoint::with_output;
  options.partitions = settings.count("partitions", options.partitions);
  options.batch_max = settings.count("batch_max", options.batch_max);
  options.work = settings.duration("work", options.work);
  options.poll = settings.duration("poll", options.poll);
  options.session = settings.duration("session", options.session);
  options.request_timeout = settings.duration("request_timeout", options.request_timeout);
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
  spec.variants = rows_of(variants());
  spec.settings = settings();
  spec.workloads.emplace_back("set");
  // The output lags behind the input, and `commit` determines whether it may repeat or skip
  // records.
  spec.checkers = {{"set", ""}};
  spec.messages = {"Produce",    "Produced", "Read",    "Output", "JoinGroup",
                   "Assignment", "Fetch",    "Fetched", "Store",  "Stored"};
  spec.failpoints = {"output_unwritten", "output_written"};
  spec.roles = std::vector<std::string>{"joining", "consumer"};
  spec.role_number = "generation";
  spec.serves_with = [](const Settings&, std::size_t) { return std::size_t{1}; };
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
