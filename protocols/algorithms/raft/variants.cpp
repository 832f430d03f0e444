#include "protocols/algorithms/raft/variants.hpp"

#include <utility>

namespace ordeal::protocols::raft {
namespace {

std::vector<Variant> paper_variants(Options& options) {
  return {
      Variant("read_without_heartbeat", options.rules.read_needs_heartbeat,
              "a leader serves reads without confirming its leadership with a majority: a deposed "
              "leader returns stale values"),
      Variant("read_before_own_commit", options.rules.read_needs_own_commit,
              "a new leader serves reads before committing an entry of its own term: its commit "
              "index may be stale"),
      Variant("vote_without_sync", options.rules.vote_is_synced,
              "term and vote are sent before they are synced: after a crash the server votes "
              "again, and a term has two leaders"),
      Variant("match_without_ack", options.rules.match_needs_ack,
              "a leader counts entries as replicated once they are sent: a committed entry may be "
              "on its disk only, and the next leader may lack it"),
      Variant("commit_counts_old_terms", options.rules.commit_needs_own_term,
              "entries of earlier terms are committed by counting replicas: an entry on a majority "
              "can still be overwritten (Raft paper, figure 8)"),
      Variant("vote_without_log_check", options.rules.vote_needs_log_check,
              "votes are granted without checking the candidate's log: a leader may lack committed "
              "entries and remove them from followers"),
      Variant("retry_applies_twice", options.rules.retry_applies_once,
              "the session table is ignored: a retried command is applied twice"),
      Variant("damage_taken_for_torn_tail", options.rules.damage_is_repaired,
              "a server discards its log from a damaged record on: it forgets acknowledged entries "
              "and votes for a candidate that lacks them (Alagappan et al. 2018)"),
  };
}

std::vector<Variant> dissertation_variants(Options& options) {
  return {
      Variant("snapshot_forgets_sessions", options.rules.snapshot_holds_sessions,
              "a snapshot omits the session table: a server that installs it applies a retried "
              "command twice")
          .needs_non_default(options.snapshot_every),
      Variant("expired_session_is_reopened", options.rules.expired_session_is_refused,
              "a command of an unknown session opens it again: a retry after the expiry is applied "
              "twice")
          .needs(options.preassigns_sessions, false),
      Variant("snapshot_discards_newer_entries", options.rules.snapshot_keeps_newer_entries,
              "a server that installs a snapshot discards its whole log: acknowledged entries "
              "after the snapshot are lost")
          .needs_non_default(options.snapshot_every),
      Variant("pre_vote_despite_leader", options.rules.pre_vote_needs_no_leader,
              "a server grants a pre-vote while it hears from a leader: a server returning from a "
              "partition deposes a healthy leader")
          .needs(options.pre_vote),
      Variant("leader_without_majority", options.rules.leader_needs_majority,
              "a leader does not step down when no majority replies: its clients wait in vain")
          .needs(options.check_quorum),
      Variant("read_confirmed_by_stale_reply", options.rules.reply_confirms_only_earlier_reads,
              "a heartbeat reply confirms reads that arrived after the heartbeat was sent: a "
              "leader deposed meanwhile returns stale values"),
      Variant("lease_ignores_restart", options.rules.lease_survives_restart,
              "a restarted server votes immediately, although the leader's lease depends on it not "
              "voting")
          .needs(options.leases),
      Variant("lease_by_wall_clock", options.rules.lease_is_monotonic,
              "leases are measured by the wall clock: if it is set back, the leader uses its lease "
              "after it has expired for the others")
          .needs(options.leases),
      Variant("lease_kept_in_transfer", options.rules.lease_ends_with_transfer,
              "a leader keeps its lease during a leadership transfer and serves reads after its "
              "successor is elected")
          .needs(options.leases)
          .needs_command("transfer"),
  };
}

std::vector<Variant> membership_variants(Options& options) {
  return {
      Variant("members_change_before_own_commit", options.rules.change_needs_own_commit,
              "a new leader changes the membership before committing an entry of its term: with "
              "its predecessor's pending change, two majorities may be disjoint")
          .needs_command("add|remove|replace"),
      Variant("replace_without_joint_consensus", options.rules.replacement_is_joint,
              "a member is replaced in one step, without joint consensus: majorities of the old "
              "and new configurations may be disjoint")
          .needs_command("replace")
          .needs(options.uses_joint_consensus),
      Variant("joint_change_ends_uncommitted", options.rules.joint_change_is_committed,
              "a leader leaves the joint configuration before it is committed: a server that "
              "missed it can be elected by the old members alone")
          .needs_command("replace")
          .needs(options.uses_joint_consensus),
      Variant("restart_forgets_membership", options.rules.removed_server_campaigns,
              "a server that restarts before its own removal is committed does not start "
              "elections: no other server may be able to win one")
          .needs_command("remove|replace"),
  };
}

// Returns the variants modeled on real incidents. Each has a report in scenarios/incidents/.
std::vector<Variant> incident_variants(Options& options) {
  return {
      Variant("entry_without_sync", options.rules.entry_is_synced,
              "a follower acknowledges entries before syncing them: after a crash, committed "
              "entries are on too few servers"),
      Variant("compacted_entry_conflicts", options.rules.compacted_entries_match,
              "compacted entries are treated as a log conflict: a delayed message makes a follower "
              "remove acknowledged entries")
          .needs_non_default(options.snapshot_every),
      Variant("write_error_ignored", options.rules.write_error_is_fatal,
              "a leader drops entries that it fails to write and remains leader: a follower keeps "
              "such an entry and mistakes it for the next one at that index"),
  };
}

}  // namespace

std::vector<Variant> variants(Options& options) {
  std::vector<Variant> all = paper_variants(options);
  for (const auto table : {dissertation_variants, membership_variants, incident_variants}) {
    for (Variant& variant : table(options)) all.push_back(std::move(variant));
  }
  return all;
}

}  // namespace ordeal::protocols::raft
