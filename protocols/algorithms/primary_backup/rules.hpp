#pragma once
// Lists the rules of primary-backup replication that the broken variants disable, one rule per
// variant. The correct protocol has every rule enabled.

namespace ordeal::protocols::primary_backup {

struct Rules {
  bool update_is_synced = true;    ///< an update is durable before it is acknowledged
  bool retry_applies_once = true;  ///< a retried command is not applied again

  // Single primary
  bool old_view_is_refused = true;         ///< updates from an earlier view are rejected
  bool new_incarnation_needs_view = true;  ///< a restarted server does not resume its old view

  // Required acknowledgments
  bool wait_until_backup_removed = true;  ///< a silent backup is required until a view drops it
  bool wait_for_joining_backup = true;    ///< a joining backup is required once it is proposed

  // Failover
  bool primary_from_last_view = true;   ///< the new primary must be in the previous view
  bool promote_most_up_to_date = true;  ///< the most up-to-date member becomes primary

  // Replication of the view service
  bool view_is_committed_first = true;    ///< servers learn of a view only once it is committed
  bool restart_reads_latest_view = true;  ///< a restarted server's first read is linearizable
};

}  // namespace ordeal::protocols::primary_backup
