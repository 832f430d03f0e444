#include "protocols/systems/kafka/spec.hpp"

#include <memory>

#include "protocols/api/fuzz_spec.hpp"
#include "protocols/api/variant.hpp"
#include "protocols/systems/kafka/api.hpp"
#include "protocols/systems/kafka/client.hpp"

namespace ordeal::protocols::kafka {
namespace {

struct KafkaSettings {
  Options cluster;
  WorkloadOptions workload;
};

// The values of `cleanup` that enable retention, and those that enable compaction.
constexpr std::string_view kDeleting = "delete|compact_delete";
constexpr std::string_view kCompacting = "compact|compact_delete";

std::vector<Variant> replication_variants(Options& options) {
  return {
      Variant("shrink_before_recorded", options.rules.shrink_is_recorded,
              "a leader stops waiting for a lagging follower before the controller removes it from "
              "the ISR: it may be elected without acknowledged records"),
      Variant("ignore_joining_replica", options.rules.wait_for_joining_follower,
              "a leader waits for a joining follower only after the controller confirms the join: "
              "the follower may lack records acknowledged meanwhile"),
      Variant("join_at_watermark", options.rules.joiner_reaches_epoch_start,
              "a follower joins the ISR on reaching the new leader's high watermark, which may be "
              "behind the previous leader's (KAFKA-7128)"),
      Variant("stale_broker_epoch_joins", options.rules.check_joiner_broker_epoch,
              "a broker joins the ISR based on the log that it had before losing power (before "
              "KIP-903)"),
      Variant("restart_stays_in_sync", options.rules.restart_leaves_isr,
              "a restarted broker stays in the ISR and remains leader: it may have lost unsynced "
              "records"),
      Variant("ignore_min_insync", options.rules.enforce_min_isr,
              "a record is acknowledged however small the ISR is (acks=all alone): the last "
              "replica may lose it")
          .needs_other_than(options.min_insync, 1),
      Variant("unclean_election", options.rules.elect_only_in_sync,
              "with an empty ISR any replica may lead (unclean.leader.election.enable=true): the "
              "partition stays available but loses acknowledged records"),
      Variant("no_eligible_leader_replicas", options.rules.elect_eligible_replicas,
              "with an empty ISR only the last leader may lead, even if it lost unsynced records "
              "that other replicas have (before KIP-966)"),
      Variant("reply_before_commit", options.rules.reply_after_commit,
              "the active controller confirms an ISR change before it is committed: after a "
              "failover, a follower that lacks acknowledged records may be elected"),
      Variant("truncate_to_watermark", options.rules.truncate_by_leader_epoch,
              "a follower truncates to its high watermark on every leader change: it may drop "
              "acknowledged records (before KIP-101)"),
      Variant("fetch_before_flush", options.rules.new_follower_flushes,
              "a new follower reports records of an earlier epoch that it has not synced: it joins "
              "the ISR and may lose committed records, even with flush: always")
          .needs(options.is_flushed),
      Variant("poll_beyond_watermark", options.rules.poll_ends_at_watermark,
              "consumers read beyond the high watermark: such a record may be lost and its offset "
              "reused"),
      Variant("retry_appends_twice", options.rules.sequence_is_checked,
              "a record that a producer resends is appended again (enable.idempotence=false)"),
  };
}

std::vector<Variant> transaction_variants(KafkaSettings& all) {
  Options& options = all.cluster;
  return {
      Variant("markers_before_decision", options.rules.decision_precedes_markers,
              "markers are written before the decision is committed: after a failover, the other "
              "partitions may get the opposite marker")
          .needs_workload("log-transactions"),
      Variant("forget_prepared_transactions", options.rules.resume_prepared_transactions,
              "a new coordinator does not finish the transactions that its predecessor decided: "
              "they block consumers forever")
          .needs_workload("log-transactions"),
      Variant("no_transaction_timeout", options.rules.abort_on_timeout,
              "the transaction of a crashed producer is never aborted: it blocks consumers forever")
          .needs_workload("log-transactions"),
      Variant("ignore_producer_epoch", options.rules.producer_epoch_is_checked,
              "a delayed record of an aborted transaction is appended: the producer's next "
              "transaction commits it (before KIP-890)")
          .needs_workload("log-transactions"),
      Variant("poll_beyond_stable_offset", options.rules.poll_ends_at_stable_offset,
              "read_committed consumers read up to the high watermark: they see records that are "
              "aborted later")
          .needs_workload("log-transactions")
          .needs(all.workload.isolation, Isolation::read_committed),
  };
}

std::vector<Variant> cleanup_variants(Options& options) {
  Rules& rules = options.rules;
  return {
      Variant("expire_by_oldest_record", rules.each_record_expires,
              "once the oldest record has expired, retention also deletes the younger ones: "
              "consumers lose records within the retention time")
          .needs_setting("cleanup", kDeleting),
      Variant("clean_beyond_watermark", rules.cleaner_ends_at_watermark,
              "an uncommitted record supersedes a committed one: after a truncation, the key has "
              "no value")
          .needs_non_default(options.cleanup.policy),
      Variant("clean_beyond_stable_offset", rules.cleaner_ends_at_stable_offset,
              "a record of an open transaction supersedes a committed one: after an abort, the key "
              "has no value")
          .needs_non_default(options.cleanup.policy)
          .needs(options.has_transactions),
      Variant("aborted_record_supersedes", rules.cleaner_skips_aborted,
              "compaction takes an aborted record for the latest of its key: it removes the "
              "committed value")
          .needs_setting("cleanup", kCompacting)
          .needs(options.has_transactions),
      Variant(
          "cleaner_forgets_producers", rules.cleaner_keeps_producers,
          "a producer's sequence number is removed with its last record: a retry is appended again")
          .needs_non_default(options.cleanup.policy),
      Variant("purge_tombstones_at_once", rules.tombstones_are_retained,
              "compaction ignores delete_retention: a consumer that has read a value may miss its "
              "deletion")
          .needs_setting("cleanup", kCompacting)
          .needs_workload("log-transactions|register"),
      Variant("purge_marker_before_records", rules.marker_outlives_records,
              "a commit marker expires while its records remain: the transaction is open again, "
              "and takes the outcome of the next")
          .needs_setting("cleanup", kCompacting)
          .needs(options.has_transactions),
      Variant("cleaner_exits", rules.cleaner_keeps_running,
              "the cleaner exits after its first pass: the log grows without bound")
          .needs_non_default(options.cleanup.policy),
      Variant("follower_misses_tombstone", rules.purge_resets_follower,
              "a follower keeps its log although it has missed an expired tombstone or marker: a "
              "deleted value returns when it leads (as in Kafka 4.2)")
          .needs_setting("cleanup", kCompacting)
          .needs_workload("log-transactions|register"),
  };
}

std::vector<Variant> variants(KafkaSettings& all) {
  std::vector<Variant> table = replication_variants(all.cluster);
  for (Variant& variant : transaction_variants(all)) table.push_back(std::move(variant));
  for (Variant& variant : cleanup_variants(all.cluster)) table.push_back(std::move(variant));
  return table;
}

std::vector<Setting> cleanup_settings(KafkaSettings& all) {
  CleanupOptions& cleanup = all.cluster.cleanup;
  return {
      Setting::choice("cleanup", cleanup.policy,
                      {{"none", CleanupPolicy::none},
                       {"delete", CleanupPolicy::retention},
                       {"compact", CleanupPolicy::compaction},
                       {"compact_delete", CleanupPolicy::both}},
                      "brokers keep all records, delete the oldest, keep the latest of each key, "
                      "or do both (cleanup.policy; Kafka: delete)"),
      Setting::timeout("cleanup_interval", cleanup.interval,
                       "interval between the passes of a broker's cleaner")
          .needs_non_default(cleanup.policy),
      Setting::timeout("retention", cleanup.retention,
                       "older records are deleted (retention.ms; Kafka: 7 days)")
          .needs_setting("cleanup", kDeleting),
      Setting::count("retention_records", cleanup.retention_records,
                     "a partition's oldest records are deleted while it has more than this many "
                     "(like retention.bytes)")
          .needs_setting("cleanup", kDeleting),
      Setting::duration("compaction_lag", cleanup.compaction_lag,
                        "younger records are not compacted (min.compaction.lag.ms)")
          .needs_setting("cleanup", kCompacting),
      Setting::timeout("delete_retention", cleanup.delete_retention,
                       "compaction keeps tombstones, and the markers of empty transactions, for "
                       "this long (delete.retention.ms; Kafka: 1 day)")
          .needs_setting("cleanup", kCompacting)
          .needs_workload("log-transactions|register"),
      Setting::choice("offset_reset", all.workload.offset_reset,
                      "a poll below the log start offset continues there, continues at the end, or "
                      "fails (auto.offset.reset; Kafka: latest)")
          .needs_setting("cleanup", kDeleting)
          .needs_workload("log|log-transactions"),
  };
}

std::vector<Setting> settings(KafkaSettings& all) {
  Options& options = all.cluster;
  std::vector<Setting> table = with_settings(
      {
          Setting::count("partitions", options.partitions,
                         "number of partitions, each with its own log and leader"),
          Setting::choice("acks", options.acks,
                          "a record is acknowledged when all in-sync replicas have it, when the "
                          "leader has it, or never"),
          Setting::timeout(
              "session", options.session,
              "a broker that is silent for longer is fenced (broker.session.timeout.ms; "
              "Kafka: 9s)"),
          Setting::on_off("transactions", options.has_transactions,
                          "the cluster has a transaction coordinator, with an internal partition")
              .needs_workload("log-transactions|register"),
          Setting::choice("isolation", all.workload.isolation,
                          {{"read_committed", Isolation::read_committed},
                           {"read_uncommitted", Isolation::read_uncommitted}},
                          "whether consumers see only committed transactions (isolation.level)")
              .needs_workload("log-transactions|register")
              .needs(options.has_transactions),
          Setting::count("abort_every", all.workload.abort_every,
                         "a client aborts one in this many of its transactions on purpose")
              .needs_workload("log-transactions|register")
              .needs(options.has_transactions),
      },
      options);
  for (Setting& setting : cleanup_settings(all)) table.push_back(std::move(setting));
  return table;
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

// To a consumer, cleanup looks like loss. The properties decide whether it came too early.
std::vector<DefaultChecker> default_checkers() {
  const Prerequisite deletes{"cleanup", std::string(kDeleting)};
  const Prerequisite compacts{"cleanup", std::string(kCompacting)};
  std::vector<DefaultChecker> table = {{"register", kEventualConsistency, "weak", {deletes}}};
  for (const char* workload : {"log", "log-transactions"}) {
    table.push_back({workload, "kafka", "compact-delete", {deletes, compacts}});
    table.push_back({workload, "kafka", "delete", {deletes}});
    table.push_back({workload, "kafka", "compact", {compacts}});
  }
  return table;
}

}  // namespace

Options options_of(const Cluster& cluster) {
  return parse_options(settings, variants, cluster).cluster;
}

ProtocolSpec spec() {
  const auto located = [](const Cluster& cluster) {
    Options options = options_of(cluster);
    locate_servers(cluster, options);
    return options;
  };
  ProtocolSpec spec;
  spec.name = "kafka";
  spec.clients.needs_node_per_client = true;
  spec.paper =
      "J. Kreps, N. Narkhede, J. Rao: Kafka: a Distributed Messaging System for Log Processing, "
      "2011";
  declare_options(spec, settings, variants);
  spec.clients.workloads = {"log", "log-transactions", "register"};
  spec.clients.checkers = default_checkers();
  spec.clients.unsupported_functions = {"cas"};
  spec.clients.prerequisites = {{"log-transactions", {"transactions", "on"}},
                                {"register", {"acks", "all|leader"}}};
  spec.vocabulary.failpoints.emplace_back("before_end");
  spec.vocabulary.role_number = "epoch";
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
