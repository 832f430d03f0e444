#include "protocols/systems/kafka/spec.hpp"

#include <memory>

#include "protocols/api/settings.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/systems/kafka/api.hpp"
#include "protocols/systems/kafka/client.hpp"

namespace ordeal::protocols::kafka {
namespace {

std::vector<Variant<Rules>> replication_variants() {
  return {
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
      {{"fetch_before_flush",
        "a new follower reports records of an earlier epoch that it has not synced: it joins the "
        "ISR and may lose committed records, even with flush: always"},
       &Rules::new_follower_flushes},
      {{"poll_beyond_watermark",
        "consumers read beyond the high watermark: such a record may be lost and its offset "
        "reused"},
       &Rules::poll_ends_at_watermark},
      {{"retry_appends_twice",
        "a record that a producer resends is appended again (enable.idempotence=false)"},
       &Rules::sequence_is_checked},
  };
}

std::vector<Variant<Rules>> transaction_variants() {
  return {
      {{"markers_before_decision",
        "markers are written before the decision is committed: after a failover, the other "
        "partitions may get the opposite marker"},
       &Rules::decision_precedes_markers},
      {{"forget_prepared_transactions",
        "a new coordinator does not finish the transactions that its predecessor decided: they "
        "block consumers forever"},
       &Rules::resume_prepared_transactions},
      {{"no_transaction_timeout",
        "the transaction of a crashed producer is never aborted: it blocks consumers forever"},
       &Rules::abort_on_timeout},
      {{"ignore_producer_epoch",
        "a delayed record of an aborted transaction is appended: the producer's next transaction "
        "commits it (before KIP-890)"},
       &Rules::producer_epoch_is_checked},
      {{"poll_beyond_stable_offset",
        "read_committed consumers read up to the high watermark: they see records that are aborted "
        "later"},
       &Rules::poll_ends_at_stable_offset},
  };
}

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = [] {
    std::vector<Variant<Rules>> all = replication_variants();
    for (Variant<Rules>& variant : transaction_variants()) all.push_back(std::move(variant));
    return all;
  }();
  return rows;
}

struct KafkaSettings {
  Options cluster;
  WorkloadOptions workload;
};

std::vector<Setting> settings(KafkaSettings& all) {
  Options& options = all.cluster;
  return with_settings(
      {
          Setting::count("partitions", options.partitions,
                         "number of partitions, each with its own log and leader"),
          Setting::choice("acks", options.acks,
                          {{"all", Acks::all}, {"leader", Acks::leader}, {"none", Acks::none}},
                          "a record is acknowledged when all in-sync replicas have it, when the "
                          "leader has it, or never"),
          Setting::timeout(
              "session", options.session,
              "a broker that is silent for longer is fenced (broker.session.timeout.ms; "
              "Kafka: 9s)"),
          Setting::on_off("transactions", options.has_transactions,
                          "the cluster has a transaction coordinator, with an internal partition"),
          Setting::choice("isolation", all.workload.isolation,
                          {{"read_committed", Isolation::read_committed},
                           {"read_uncommitted", Isolation::read_uncommitted}},
                          "whether consumers see only committed transactions (isolation.level)"),
          Setting::count("abort_every", all.workload.abort_every,
                         "a client aborts one in this many of its transactions on purpose"),
      },
      options);
}

std::string validate_settings(const Settings& values, std::size_t nodes) {
  const Options options = parse_settings(settings, values).cluster;
  const std::uint64_t replicas = options.replicas;
  if (values.contains("replicas") && replicas > nodes) {
    return "replicas is " + std::to_string(replicas) + ", and there are " + std::to_string(nodes) +
           " brokers";
  }
  if (options.has_transactions && options.acks != Acks::all)
    return "transactions need `acks: all`, because a lost record would tear its transaction";
  return validate_min_insync(options);
}

}  // namespace

Options options_of(const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings).cluster;
  options.rules = rules_of(variants(), cluster.variant);
  return options;
}

ProtocolSpec spec() {
  const auto located = [](const Cluster& cluster) {
    Options options = options_of(cluster);
    locate_servers(cluster, options);
    return options;
  };
  ProtocolSpec spec;
  spec.name = "kafka";
  spec.needs_node_per_client = true;
  spec.paper =
      "J. Kreps, N. Narkhede, J. Rao: Kafka: a Distributed Messaging System for Log Processing, "
      "2011";
  spec.variants = variant_specs(variants());
  spec.prerequisites = {
      {{"ignore_min_insync"}, "min_insync", "!1"},
      {{"fetch_before_flush"}, "flush", "always"},
      {{"workload log-transactions"}, "transactions", "on"},
      {{"transactions", "isolation", "abort_every", "markers_before_decision",
        "forget_prepared_transactions", "no_transaction_timeout", "ignore_producer_epoch",
        "poll_beyond_stable_offset"},
       kNeedsWorkload,
       "log-transactions"},
      {{"poll_beyond_stable_offset"}, "isolation", "read_committed"},
  };
  spec.settings = setting_specs(settings);
  spec.workloads = {"log", "log-transactions"};
  spec.failpoints.emplace_back("before_end");
  spec.role_number = "epoch";
  spec.validate_settings = validate_settings;
  spec.fuzz = fuzz_spec;
  spec.boot = [=](const Cluster& cluster, sim::NodeId node) {
    return server_program(located(cluster), node);
  };
  spec.client = [=](const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                    const ClientOptions& client) {
    return std::make_unique<KafkaClient>(machine, process, located(cluster), client,
                                         parse_settings(settings, cluster.settings).workload);
  };
  spec.properties = [=](const Cluster& cluster) {
    auto properties = std::make_unique<CombinedProperties>();
    add_properties(*properties, cluster.world, located(cluster));
    return properties;
  };
  add_to_spec(spec, false, {{"before_end"}, "transactions", "on"});
  return spec;
}

}  // namespace ordeal::protocols::kafka
