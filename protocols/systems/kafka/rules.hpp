#pragma once
// Lists the rules of Kafka that the broken variants disable, one rule per variant.
// With every rule enabled, the protocol behaves like Kafka, except for `purge_resets_follower`.

namespace ordeal::protocols::kafka {

struct Rules {
  // In-sync replicas (ISR)
  /// A lagging follower holds back the high watermark until the controller has recorded its
  /// removal.
  bool shrink_is_recorded = true;
  /// A joining follower holds back the high watermark as soon as the leader requests its addition.
  bool wait_for_joining_follower = true;
  /// A joining follower must have reached the start offset of the current leader epoch.
  bool joiner_reaches_epoch_start = true;
  /// A joining follower must not have restarted since it caught up (KIP-903).
  bool check_joiner_broker_epoch = true;
  /// A restarted broker leaves the ISR, because it may have lost records.
  bool restart_leaves_isr = true;
  /// Nothing is acknowledged while the ISR is smaller than min.insync.replicas.
  bool enforce_min_isr = true;

  // Leader election
  /// An out-of-sync replica is not elected (unclean.leader.election.enable=false).
  bool elect_only_in_sync = true;
  /// If the ISR is empty, an eligible leader replica may be elected (KIP-966).
  bool elect_eligible_replicas = true;

  // Controller
  /// The active controller confirms an ISR change only after consensus has committed it.
  bool reply_after_commit = true;

  // Log
  bool truncate_by_leader_epoch = true;  ///< followers truncate by leader epoch (KIP-101)
  bool new_follower_flushes = true;      ///< the log is flushed before the first fetch of an epoch
  bool poll_ends_at_watermark = true;    ///< consumers read only below the high watermark
  bool sequence_is_checked = true;       ///< producer retries are not appended twice

  // Transactions
  /// Markers are written only after the decision is committed to the transaction log.
  bool decision_precedes_markers = true;
  /// A new coordinator writes the markers of the decisions that it finds in its log.
  bool resume_prepared_transactions = true;
  /// The coordinator aborts a transaction that stays open for too long.
  bool abort_on_timeout = true;
  /// A partition rejects records from a producer epoch that has ended.
  bool producer_epoch_is_checked = true;
  /// read_committed consumers read only below the last stable offset.
  bool poll_ends_at_stable_offset = true;

  // Retention and compaction
  bool each_record_expires = true;  ///< retention checks the age of every record that it removes
  bool cleaner_ends_at_watermark = true;      ///< the cleaner ignores uncommitted records
  bool cleaner_ends_at_stable_offset = true;  ///< it stops at the first open transaction
  bool cleaner_skips_aborted = true;          ///< an aborted record supersedes no other
  bool cleaner_keeps_producers = true;        ///< the header of each producer's last record stays
  bool tombstones_are_retained = true;        ///< tombstones and markers stay until their horizon
  bool marker_outlives_records = true;        ///< a marker stays while its transaction has records
  /// A follower that has missed an expired tombstone or marker replaces its log with the leader's.
  bool purge_resets_follower = true;
  /// The cleaner runs for as long as its broker does.
  bool cleaner_keeps_running = true;
};

/// The rules that the variants of `consumer_group` disable.
struct GroupRules {
  // Coordinator
  bool rebalance_waits = true;           ///< partitions are reassigned only after all are revoked
  bool expel_on_session_timeout = true;  ///< a member is removed when its session times out
  bool commit_is_fenced = true;          ///< only members of the current generation can commit
  bool load_to_log_end = true;           ///< a new coordinator loads beyond its high watermark
  bool await_pending_offsets = true;     ///< offsets in open transactions delay their readers

  // Consumer
  bool commit_next_offset = true;   ///< the committed offset is the next record to process
  bool resumes_at_commit = true;    ///< a partition's new owner starts at the committed offset
  bool deduplicate_retries = true;  ///< the output's producer is idempotent
};

}  // namespace ordeal::protocols::kafka
