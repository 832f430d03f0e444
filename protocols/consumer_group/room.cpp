#include "protocols/consumer_group/room.hpp"

#include "protocols/common/settings.hpp"
#include "protocols/common/variant.hpp"
#include "protocols/consumer_group/client.hpp"
#include "protocols/consumer_group/consumer.hpp"
#include "protocols/consumer_group/properties.hpp"

namespace ordeal::protocols::consumer_group {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"assign_at_once",
        "a new member gets partitions that others have not given back: two work on one"},
       &Rules::rebalance_waits},
      {{"keep_the_silent",
        "a member that has crashed stays one: the next rebalance waits for it for ever"},
       &Rules::silent_are_expelled},
      {{"zombie_commits",
        "a consumer that was expelled may still commit: what its successor did is done again"},
       &Rules::commit_is_fenced},
      {{"commit_last_offset",
        "the offset of the last record is committed, not the one behind it: each rebalance repeats "
        "a record"},
       &Rules::offset_is_next},
      {{"start_at_the_end",
        "the next owner of a partition begins at its end: what came during the rebalance is "
        "skipped"},
       &Rules::resumes_at_commit},
      {{"retry_stores_twice", "output whose answer was lost is sent again and written again"},
       &Rules::retry_counts_once},
  };
  return rows;
}

std::vector<SettingRow> settings() {
  return {
      {"commit", "before|after|with_output", "after",
       "the offset is committed before a batch is processed (at most once), after its output is "
       "written (at least once), or in one transaction with it (exactly once)"},
      {"partitions", "count", "3", "of the input; a record's is its value modulo this"},
      {"batch_max", "count", "10", "records in one fetch (max.poll.records)"},
      {"work", "duration", "2ms", "a consumer needs so long for each record"},
      {"poll", "timeout", "100ms", "an idle consumer asks this often"},
      {"session", "timeout", "600ms",
       "a member that does not fetch for so long is expelled (session.timeout.ms and "
       "max.poll.interval.ms in one)"},
      {"request_timeout", "timeout", "100ms", "a request without an answer is sent again"},
  };
}

void watch_states(sim::World& world, const TellState& tell) {
  world.watch<Owns>([tell](const Owns& fact, sim::Node& node) {
    StateRow row{"partitions", {}, 0};
    for (const auto& [partition, offset] : fact.assignment.positions) {
      row.cells.push_back(std::to_string(partition));
    }
    tell(node, {row});
  });
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  // The broker is the first node after the consumers; `Room::furnish` adds it.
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

Room room() {
  Room room;
  room.name = "consumer_group";
  room.about = "consumers that share a log as Kafka's do: at most, at least or exactly once";
  room.paper =
      "G. Wang and others: Consistency and Completeness: Rethinking Distributed Stream Processing "
      "in Apache Kafka, 2021";
  room.variants = rows_of(variants());
  room.settings = settings();
  room.workloads.emplace_back("set");
  // The output lags behind the input, and `commit` determines whether it may repeat or skip
  // records.
  room.checkers = {{"set", ""}};
  room.messages = {"Produce",    "Produced", "Read",    "Output", "JoinGroup",
                   "Assignment", "Fetch",    "Fetched", "Store",  "Stored"};
  room.marks = {"output_unwritten", "output_written"};
  room.roles = std::vector<std::string>{"joining", "consumer"};
  room.role_number = "generation";
  room.serves_with = [](const Settings&, std::size_t) { return std::size_t{1}; };
  room.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Consumer>(options_of(cluster));
  };
  room.furnish = [](const Cluster& cluster) {
    const auto boot = sim::runs<Broker>(options_of(cluster));
    cluster.world.start(cluster.world.add_node("broker", boot).id());
  };
  room.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) {
    return std::make_unique<Producer>(machine, process, options_of(cluster), client);
  };
  room.properties = [](const Cluster& cluster) {
    return std::make_unique<GroupProperties>(cluster.world, options_of(cluster));
  };
  room.watch_states = watch_states;
  return room;
}

}  // namespace ordeal::protocols::consumer_group
