#include "protocols/systems/kafka/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/systems/kafka/broker.hpp"
#include "protocols/systems/kafka/client.hpp"
#include "protocols/systems/kafka/controller.hpp"
#include "protocols/systems/kafka/properties.hpp"

namespace ordeal::protocols::kafka {
namespace {

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = {
      {{"shrink_before_recorded",
        "a leader stops waiting for a lagging follower before the controller removes it from the "
        "ISR: it may be elected without acknowledged records"},
       &Rules::shrink_is_recorded},
      {{"ignore_joining_replica",
        "a leader waits for a joining follower only after the controller confirms the join: the "
        "follower may lack records acknowledged meanwhile"},
       &Rules::wait_for_joining_follower},
      {{"join_at_watermark",
        "a follower joins the ISR on reaching the new leader's high watermark, which may be behind "
        "the previous leader's (KAFKA-7128)"},
       &Rules::joiner_reaches_epoch_start},
      {{"stale_broker_epoch_joins",
        "a broker joins the ISR based on the log that it had before losing power (before KIP-903)"},
       &Rules::check_joiner_broker_epoch},
      {{"restart_stays_in_sync",
        "a restarted broker stays in the ISR and remains leader: it may have lost unsynced "
        "records"},
       &Rules::restart_leaves_isr},
      {{"ignore_min_insync",
        "a record is acknowledged however small the ISR is (acks=all alone): the last replica may "
        "lose it"},
       &Rules::enforce_min_isr},
      {{"unclean_election",
        "with an empty ISR any replica may lead (unclean.leader.election.enable=true): the "
        "partition stays available but loses acknowledged records"},
       &Rules::elect_only_in_sync},
      {{"no_eligible_leader_replicas",
        "with an empty ISR only the last leader may lead, even if it lost unsynced records that "
        "other replicas have (before KIP-966)"},
       &Rules::elect_eligible_replicas},
      {{"reply_before_commit",
        "the active controller confirms an ISR change before it is committed: after a failover, a "
        "follower that lacks acknowledged records may be elected"},
       &Rules::reply_after_commit},
      {{"truncate_to_watermark",
        "a follower truncates to its high watermark on every leader change: it may drop "
        "acknowledged records (before KIP-101)"},
       &Rules::truncate_by_leader_epoch},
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

std::vector<Setting> settings(Options& options) {
  return consensus::with_settings(
      {
          Setting::count("partitions", options.partitions,
                         "number of partitions, each with its own log and leader"),
          Setting::count("replicas", options.replicas,
                         "brokers that store each partition (replication factor)"),
          Setting::count("min_insync", options.min_insync,
                         "minimum number of in-sync replicas (ISR) needed to acknowledge a record "
                         "(min.insync.replicas)"),
          Setting::choice("acks", options.acks,
                          {{"all", Acks::all}, {"leader", Acks::leader}, {"none", Acks::none}},
                          "a record is acknowledged when all in-sync replicas have it, when the "
                          "leader has it, or never"),
          Setting::choice("flush", options.is_flushed, {{"always", true}, {"never", false}},
                          "brokers sync records before reporting them "
                          "(log.flush.interval.messages=1), or leave flushing to the operating "
                          "system, as Kafka does"),
          Setting::timeout("heartbeat", options.heartbeat,
                           "interval between a broker's heartbeats to the controller"),
          Setting::timeout(
              "session", options.session,
              "a broker that is silent for longer is fenced (broker.session.timeout.ms; "
              "Kafka: 9s)"),
          Setting::timeout("lag_max", options.lag_max,
                           "a follower that lags for longer is removed from the ISR "
                           "(replica.lag.time.max.ms; Kafka: 30s)"),
          Setting::timeout("fetch_wait", options.fetch_wait,
                           "a leader with no new records answers a fetch after this long "
                           "(replica.fetch.wait.max.ms; Kafka: 500ms)"),
          Setting::timeout("request_timeout", options.request_timeout,
                           "a request is retried after this timeout"),
      },
      options.controllers.options);
}

std::string validate_settings(const Settings& values, std::size_t nodes) {
  const Options options = parse_settings(settings, values);
  const std::uint64_t replicas = options.replicas;
  const std::uint64_t least = options.min_insync;
  if (values.contains("replicas") && replicas > nodes) {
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
  constexpr Offset kMaxDisplayed = 16;
  std::vector<StateRow> rows;
  for (std::uint64_t i = 0; i < partitions; ++i) {
    const Replica* replica = broker.replica(i);
    if (replica == nullptr) continue;
    const Offset end = replica->log().end();
    const Offset first = end < kMaxDisplayed ? 0 : end - kMaxDisplayed;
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
  const auto report = [report_state](const auto& event, sim::Node& node) {
    const Broker* broker = node.program<Broker>();
    if (broker != nullptr) report_state(node, state_of(*broker, event.partition + 1));
  };
  world.watch<Appended>(report);
  world.watch<Committed>(report);
  world.watch<BecameLeader>(report);
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  options.rules = rules_of(variants(), cluster.variant);
  options.brokers = cluster.nodes;
  options.controllers.servers = cluster.group("controller");
  return options;
}

ProtocolSpec spec() {
  ProtocolSpec spec;
  spec.name = "kafka";
  spec.about = "Kafka's replicated log: in-sync replicas, a high watermark, idempotent producers";
  spec.paper =
      "J. Kreps, N. Narkhede, J. Rao: Kafka: a Distributed Messaging System for Log Processing, "
      "2011";
  spec.variants = variant_specs(variants());
  spec.prerequisites = {
      {{"ignore_min_insync"}, "min_insync", "!1"},
  };
  spec.settings = setting_specs(settings);
  spec.workloads = {"log"};
  spec.messages = {"Produce",   "Produced", "Fetch",          "Fetched",
                   "Heartbeat", "Metadata", "AlterPartition", "PartitionState"};
  spec.roles = {{"leader", "follower"}};
  spec.failpoints.emplace_back("appended");
  spec.role_number = "epoch";
  spec.validate_settings = validate_settings;
  spec.fuzz = fuzz_spec;
  spec.boot = [](const Cluster& cluster, sim::NodeId node) {
    const Options options = options_of(cluster);
    return options.controllers.has(node) ? sim::runs<Controller>(options)
                                         : sim::runs<Broker>(options);
  };
  spec.client = [](const Cluster& cluster, sim::Node& machine, int process,
                   const ClientOptions& client) -> std::unique_ptr<Client> {
    return std::make_unique<KafkaClient>(cluster, machine, process, options_of(cluster), client);
  };
  spec.properties = [](const Cluster& cluster) -> std::unique_ptr<Properties> {
    const Options options = options_of(cluster);
    auto properties = std::make_unique<CombinedProperties>();
    properties->add(std::make_unique<KafkaProperties>(cluster.world, options));
    options.controllers.add_properties(*properties, cluster.world);
    return properties;
  };
  spec.watch_states = watch_states;
  spec.groups = {
      {"broker", "stores partitions"},
      {.name = "controller", .about = "replicates the metadata", .min_healthy_nodes = majority_of}};
  spec.components = [](const Settings&) { return std::vector<std::string>{"kraft"}; };
  consensus::add_to_spec(spec);
  return spec;
}

}  // namespace ordeal::protocols::kafka
