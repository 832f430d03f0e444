#pragma once
// Lists the rules of Kafka's replication that the broken variants disable, one rule per variant.
// With every rule enabled, the protocol behaves like Kafka.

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
  bool poll_ends_at_watermark = true;    ///< consumers read only below the high watermark
  bool sequence_is_checked = true;       ///< producer retries are not appended twice
};

}  // namespace ordeal::protocols::kafka
