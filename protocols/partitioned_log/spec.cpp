#include "protocols/partitioned_log/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/partitioned_log/broker.hpp"
#include "protocols/partitioned_log/client.hpp"
#include "protocols/partitioned_log/controller.hpp"
#include "protocols/partitioned_log/properties.hpp"

namespace ordeal::protocols::partitioned_log {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"shrink_before_recorded",
        "a leader does not wait for a follower that lags, though the controller still has it as in "
        "sync, and may choose it: it lacks what was acknowledged"},
       &Rules::shrink_is_recorded},
      {{"joiner_counts_late",
        "a follower is let in, and what is acknowledged before the leader hears of that need not "
        "be there"},
       &Rules::joiner_counts_at_once},
      {{"join_at_watermark",
        "a follower joins with what is below its new leader's watermark, which may be behind that "
        "of the last leader (KAFKA-7128)"},
       &Rules::joiner_has_epoch},
      {{"former_life_joins",
        "a broker is let in for what it had before it lost power (before KIP-903)"},
       &Rules::joiner_incarnation_is_known},
      {{"restart_stays_in_sync",
        "who restarts still counts as in sync, and still leads: it may have lost what was never on "
        "its disk"},
       &Rules::restart_leaves},
      {{"ignore_min_insync",
        "a record is acknowledged however few are in sync (acks=all alone): the last one may lose "
        "it"},
       &Rules::minimum_is_kept},
      {{"unclean_election",
        "with nobody in sync anybody may lead (unclean.leader.election.enable=true): available, "
        "and what was acknowledged is gone"},
       &Rules::in_sync_leads},
      {{"last_member_leads",
        "with nobody in sync only the last leader may lead, though it lost its memory and others "
        "have everything (before KIP-966)"},
       &Rules::eligible_leads},
      {{"truncate_to_watermark",
        "a follower drops what is above its watermark whenever there is a new leader: some of it "
        "was acknowledged (before KIP-101)"},
       &Rules::epoch_truncates},
      {{"poll_beyond_watermark",
        "consumers see what only the leader has: it may be gone, and its offset given to another"},
       &Rules::poll_ends_at_watermark},
      {{"retry_appends_twice",
        "what a producer sends again is appended again (enable.idempotence=false)"},
       &Rules::sequence_is_checked},
  };
  return rows;
}

std::string object(const Settings& given, std::size_t nodes) {
  const SettingsReader settings(given);
  const Options defaults;
  const std::uint64_t replicas = settings.count("replicas", defaults.replicas);
  const std::uint64_t least = settings.count("min_insync", defaults.in_sync_least);
  if (given.contains("replicas") && replicas > nodes) {
    return "replicas is " + std::to_string(replicas) + ", and there are " + std::to_string(nodes) +
           " brokers";
  }
  if (least > replicas) {
    return "min_insync is " + std::to_string(least) + ", and a partition has " +
           std::to_string(replicas) + " replicas: nothing could ever be acknowledged";
  }
  return "";
}

// Returns one diagram row per partition: the leader epochs of its most recent records, with those
// below the high watermark marked as `settled`.
std::vector<StateRow> state_of(const Broker& broker, std::uint64_t partitions) {
  constexpr Offset kShown = 16;
  std::vector<StateRow> rows;
  for (std::uint64_t i = 0; i < partitions; ++i) {
    const Replica* replica = broker.replica(i);
    if (replica == nullptr) continue;
    const Offset end = replica->log().end();
    const Offset first = end < kShown ? 0 : end - kShown;
    StateRow row{"log " + std::to_string(i) + " from " + std::to_string(first), {}, 0};
    for (Offset offset = first; offset < end; ++offset) {
      row.cells.push_back(std::to_string(replica->log().at(offset).epoch));
      if (offset < replica->high_watermark()) row.settled = row.cells.size();
    }
    rows.push_back(row);
  }
  return rows;
}

void watch_states(sim::World& world, const StateCallback& report_state) {
  const auto look = [report_state](const auto& fact, sim::Node& node) {
    const Broker* broker = node.program<Broker>();
    if (broker != nullptr) report_state(node, state_of(*broker, fact.partition + 1));
  };
  world.watch<Appended>(look);
  world.watch<Committed>(look);
  world.watch<Led>(look);
}

std::vector<SettingSpec> settings() {
  return {
      {"partitions", "count", "3", "logs are kept apart in so many, each with a leader"},
      {"replicas", "count", "3", "brokers that keep a partition (replication factor)"},
      {"min_insync", "count", "1",
       "with fewer in sync nothing is acknowledged (min.insync.replicas)"},
      {"acks", "all|leader|none", "all",
       "a producer is answered when all in sync have its record, or when the leader has, or never"},
      {"flush", "always|never", "never",
       "brokers sync their logs before they tell of what is there "
       "(log.flush.interval.messages=1), or leave that to the system, as Kafka does"},
      {"heartbeat", "timeout", "50ms", "brokers tell the controller this often that they live"},
      {"session", "timeout", "400ms",
       "a broker that is silent for longer is fenced (broker.session.timeout.ms; Kafka: 9s)"},
      {"lag_max", "timeout", "500ms",
       "who lags for longer is out of sync (replica.lag.time.max.ms; Kafka: 30s)"},
      {"fetch_wait", "timeout", "100ms",
       "a leader with nothing new answers a follower after so long (replica.fetch.wait.max.ms; "
       "Kafka: 500ms)"},
      {"request_timeout", "timeout", "200ms", "a question without an answer is asked again"},
  };
}

}  // namespace

Options options_of(const Cluster& cluster) {
  const SettingsReader settings(cluster.settings);
  Options options;
  options.rules = rules_of(variants(), cluster.variant);
  options.brokers = cluster.nodes;
  // The controller is the first node after the brokers; `ProtocolSpec::add_auxiliary_nodes` adds
  // it.
  options.controller = sim::NodeId{static_cast<std::uint32_t>(cluster.nodes.size())};
  options.partitions = settings.count("partitions", options.partitions);
  options.replicas = settings.count("replicas", options.replicas);
  options.in_sync_least = settings.count("min_insync", options.in_sync_least);
  const std::string acks = settings.word("acks", "all");
  options.acks = acks == "all" ? Acks::all : acks == "leader" ? Acks::leader : Acks::none;
  options.is_flushed = settings.word("flush", "never") == "always";
  options.heartbeat = settings.duration("heartbeat", options.heartbeat);
  options.session = settings.duration("session", options.session);
  options.lag_max = settings.duration("lag_max", options.lag_max);
  options.fetch_wait = settings.duration("fetch_wait", options.fetch_wait);
  options.request_timeout = settings.duration("request_timeout", options.request_timeout);
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "partitioned_log";
  spec.about = "logs as Kafka keeps them: in-sync replicas, a high watermark, idempotent producers";
  spec.paper =
      "J. Kreps, N. Narkhede, J. Rao: Kafka: a Distributed Messaging System for Log Processing, "
      "2011";
  spec.variants = rows_of(variants());
  spec.prerequisites = {
      {{"ignore_min_insync"}, "min_insync", "!1"},
  };
  spec.settings = settings();
  spec.workloads = {"log"};
  spec.messages = {"Produce",   "Produced", "Fetch",          "Fetched",
                   "Heartbeat", "Metadata", "AlterPartition", "PartitionState"};
  spec.roles = {{"leader", "follower"}};
  spec.failpoints.emplace_back("appended");
  spec.role_number = "epoch";
  spec.object = object;
  spec.boot = [](const Cluster& cluster, sim::NodeId) {
    return sim::runs<Broker>(options_of(cluster));
  };
  spec.add_auxiliary_nodes = [](const Cluster& cluster) {
    const auto boot = sim::runs<Controller>(options_of(cluster));
    cluster.world.start(cluster.world.add_node("controller", boot).id());
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<LogClient>(cluster, machine, process, options_of(cluster), client);
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    return std::make_unique<LogProperties>(cluster.world, options_of(cluster));
  };
  spec.watch_states = watch_states;
  return spec;
}

}  // namespace ordeal::protocols::partitioned_log
