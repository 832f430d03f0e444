#pragma once
// Lists the rules of Kafka's replication that the broken variants disable, one rule per variant.
// With every rule enabled, the protocol behaves like Kafka.

namespace ordeal::protocols::partitioned_log {

struct Rules {
  // In-sync replicas (ISR)
  /// A lagging follower holds back the high watermark until the controller has recorded its
  /// removal.
  bool shrink_is_recorded = true;
  /// A joining follower holds back the high watermark as soon as the leader requests its addition.
  bool joiner_counts_at_once = true;
  /// A joining follower must have reached the start offset of the current leader epoch.
  bool joiner_has_epoch = true;
  /// A joining follower must not have restarted since it caught up (KIP-903).
  bool joiner_incarnation_is_known = true;
  /// A restarted broker leaves the ISR, because it may have lost records.
  bool restart_leaves = true;
  /// Nothing is acknowledged while the ISR is smaller than min.insync.replicas.
  bool minimum_is_kept = true;

  // Leader election
  /// An out-of-sync replica is not elected (unclean.leader.election.enable=false).
  bool in_sync_leads = true;
  /// If the ISR is empty, an eligible leader replica may be elected (KIP-966).
  bool eligible_leads = true;

  // Log
  bool epoch_truncates = true;         ///< followers truncate by leader epoch (KIP-101)
  bool poll_ends_at_watermark = true;  ///< consumers read only below the high watermark
  bool sequence_is_checked = true;     ///< producer retries are not appended twice
};

}  // namespace ordeal::protocols::partitioned_log
