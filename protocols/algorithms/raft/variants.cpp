#include "protocols/algorithms/raft/variants.hpp"

#include <utility>

namespace ordeal::protocols::raft {
namespace {

std::vector<Variant<Rules>> paper_variants() {
  return {
      {{"read_without_heartbeat",
        "a leader serves reads without confirming its leadership with a majority: a deposed leader "
        "returns stale values"},
       &Rules::read_needs_heartbeat},
      {{"read_before_own_commit",
        "a new leader serves reads before committing an entry of its own term: its commit index "
        "may be stale"},
       &Rules::read_needs_own_commit},
      {{"vote_without_sync",
        "term and vote are sent before they are synced: after a crash the server votes again, and "
        "a term has two leaders"},
       &Rules::vote_is_synced},
      {{"match_without_ack",
        "a leader counts entries as replicated once they are sent: a committed entry may be on its "
        "disk only, and the next leader may lack it"},
       &Rules::match_needs_ack},
      {{"commit_counts_old_terms",
        "entries of earlier terms are committed by counting replicas: an entry on a majority can "
        "still be overwritten (Raft paper, figure 8)"},
       &Rules::commit_needs_own_term},
      {{"vote_without_log_check",
        "votes are granted without checking the candidate's log: a leader may lack committed "
        "entries and remove them from followers"},
       &Rules::vote_needs_log_check},
      {{"retry_applies_twice", "the session table is ignored: a retried command is applied twice"},
       &Rules::retry_applies_once},
      {{"damage_taken_for_torn_tail",
        "a server discards its log from a damaged record on: it forgets acknowledged entries and "
        "votes for a candidate that lacks them (Alagappan et al. 2018)"},
       &Rules::damage_is_repaired},
  };
}

std::vector<Variant<Rules>> dissertation_variants() {
  return {
      {{"snapshot_forgets_sessions",
        "a snapshot omits the session table: a server that installs it applies a retried command "
        "twice"},
       &Rules::snapshot_holds_sessions},
      {{"expired_session_is_reopened",
        "a command of an unknown session opens it again: a retry after the expiry is applied "
        "twice"},
       &Rules::expired_session_is_refused},
      {{"snapshot_discards_newer_entries",
        "a server that installs a snapshot discards its whole log: acknowledged entries after the "
        "snapshot are lost"},
       &Rules::snapshot_keeps_newer_entries},
      {{"pre_vote_despite_leader",
        "a server grants a pre-vote while it hears from a leader: a server returning from a "
        "partition deposes a healthy leader"},
       &Rules::pre_vote_needs_no_leader},
      {{"leader_without_majority",
        "a leader does not step down when no majority replies: its clients wait in vain"},
       &Rules::leader_needs_majority},
      {{"read_confirmed_by_stale_reply",
        "a heartbeat reply confirms reads that arrived after the heartbeat was sent: a leader "
        "deposed meanwhile returns stale values"},
       &Rules::reply_confirms_only_earlier_reads},
      {{"lease_ignores_restart",
        "a restarted server votes immediately, although the leader's lease depends on it not "
        "voting"},
       &Rules::lease_survives_restart},
      {{"lease_by_wall_clock",
        "leases are measured by the wall clock: if it is set back, the leader uses its lease after "
        "it has expired for the others"},
       &Rules::lease_is_monotonic},
      {{"lease_kept_in_transfer",
        "a leader keeps its lease during a leadership transfer and serves reads after its "
        "successor is elected"},
       &Rules::lease_ends_with_transfer},
  };
}

std::vector<Variant<Rules>> membership_variants() {
  return {
      {{"members_change_before_own_commit",
        "a new leader changes the membership before committing an entry of its term: with its "
        "predecessor's pending change, two majorities may be disjoint"},
       &Rules::change_needs_own_commit},
      {{"replace_without_joint_consensus",
        "a member is replaced in one step, without joint consensus: majorities of the old and new "
        "configurations may be disjoint"},
       &Rules::replacement_is_joint},
      {{"joint_change_ends_uncommitted",
        "a leader leaves the joint configuration before it is committed: a server that missed it "
        "can be elected by the old members alone"},
       &Rules::joint_change_is_committed},
      {{"restart_forgets_membership",
        "a server that restarts before its own removal is committed does not start elections: no "
        "other server may be able to win one"},
       &Rules::removed_server_campaigns},
  };
}

// Returns the variants modeled on real incidents. Each has a report in scenarios/incidents/.
std::vector<Variant<Rules>> incident_variants() {
  return {
      {{"entry_without_sync",
        "a follower acknowledges entries before syncing them: after a crash, committed entries are "
        "on too few servers"},
       &Rules::entry_is_synced},
      {{"compacted_entry_conflicts",
        "compacted entries are treated as a log conflict: a delayed message makes a follower "
        "remove acknowledged entries"},
       &Rules::compacted_entries_match},
      {{"write_error_ignored",
        "a leader drops entries that it fails to write and remains leader: a follower keeps such "
        "an entry and mistakes it for the next one at that index"},
       &Rules::write_error_is_fatal},
  };
}

}  // namespace

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = [] {
    std::vector<Variant<Rules>> all = paper_variants();
    for (Variant<Rules>& variant : dissertation_variants()) all.push_back(std::move(variant));
    for (Variant<Rules>& variant : membership_variants()) all.push_back(std::move(variant));
    for (Variant<Rules>& variant : incident_variants()) all.push_back(std::move(variant));
    return all;
  }();
  return rows;
}

}  // namespace ordeal::protocols::raft
