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
        "a leader stops waiting for a lagging follower before the controller removes it from the "
        "ISR: it may be elected without acknowledged records"},
       &Rules::shrink_is_recorded},
      {{"joiner_counts_late",
        "a leader waits for a joining follower only after the controller confirms the join: the "
        "follower may lack records acknowledged meanwhile"},
       &Rules::joiner_counts_at_once},
      {{"join_at_watermark",
        "a follower joins the ISR on reaching the new leader's high watermark, which may be behind "
        "the previous leader's (KAFKA-7128)"},
       &Rules::joiner_has_epoch},
      {{"former_life_joins",
        "a broker joins the ISR based on the log that it had before losing power (before KIP-903)"},
       &Rules::joiner_incarnation_is_known},
      {{"restart_stays_in_sync",
        "a restarted broker stays in the ISR and remains leader: it may have lost unsynced "
        "records"},
       &Rules::restart_leaves},
      {{"ignore_min_insync",
        "a record is acknowledged however small the ISR is (acks=all alone): the last replica may "
        "lose it"},
       &Rules::minimum_is_kept},
      {{"unclean_election",
        "with an empty ISR any replica may lead (unclean.leader.election.enable=true): the "
        "partition stays available but loses acknowledged records"},
       &Rules::in_sync_leads},
      {{"last_member_leads",
        "with an empty ISR only the last leader may lead, even if it lost unsynced records that "
        "other replicas have (before KIP-966)"},
       &Rules::eligible_leads},
      {{"truncate_to_watermark",
        "a follower truncates to its high watermark on every leader change: it may drop "
        "acknowledged records (before KIP-101)"},
       &Rules::epoch_truncates},
      {{"poll_beyond_watermark",
        "consumers read beyond the high watermark: such a record may be lost and its offset "
        "reused"},
       &Rules::poll_ends_at_watermark},
      {{"retry_appends_twice",
        "a record that a producer resends is appended again (enable.idempotence=false)"},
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
      {"partitions", "count", "3", "number of partitions, each with its own log and leader"},
      {"replicas", "count", "3", "brokers that store each partition (replication factor)"},
      {"min_insync", "count", "1",
       "minimum number of in-sync replicas (ISR) needed to acknowledge a record "
       "(min.insync.replicas)"},
      {"acks", "all|leader|none", "all",
       "a record is acknowledged when all in-sync replicas have it, when the leader has it, or "
       "never"},
      {"flush", "always|never", "never",
       "brokers sync records before reporting them (log.flush.interval.messages=1), or leave "
       "flushing to the operating system, as Kafka does"},
      {"heartbeat", "timeout", "50ms", "interval between a broker's heartbeats to the controller"},
      {"session", "timeout", "400ms",
       "a broker that is silent for longer is fenced (broker.session.timeout.ms; Kafka: 9s)"},
      {"lag_max", "timeout", "500ms",
       "a follower that lags for longer is removed from the ISR (replica.lag.time.max.ms; Kafka: "
       "30s)"},
      {"fetch_wait", "timeout", "100ms",
       "a leader with no new records answers a fetch after this long (replica.fetch.wait.max.ms; "
       "Kafka: 500ms)"},
      {"request_timeout", "timeout", "200ms", "a request is retried after this timeout"},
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
  spec.about = "Kafka's replicated log: in-sync replicas, a high watermark, idempotent producers";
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
