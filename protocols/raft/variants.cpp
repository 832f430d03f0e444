#include "protocols/raft/variants.hpp"

#include <utility>

namespace ordeal::protocols::raft {
namespace {

std::vector<Variant<Rules>> variants_of_the_paper() {
  return {
      {{"read_without_heartbeat",
        "a leader answers reads from its own state without asking a majority whether it still "
        "leads: a deposed one answers with what has been overwritten"},
       &Rules::read_needs_heartbeat},
      {{"read_before_own_commit",
        "a new leader answers reads before an entry of its own term is committed: it may not know "
        "yet what its predecessor committed"},
       &Rules::read_needs_own_commit},
      {{"vote_without_sync",
        "term and vote are told without being synced: after a crash the server votes again, and a "
        "term has two leaders"},
       &Rules::vote_is_synced},
      {{"sent_counts_as_stored",
        "a leader counts entries as soon as they are sent: what is committed is on no disk but its "
        "own, and the next leader need not have it"},
       &Rules::match_needs_answer},
      {{"commit_counts_old_terms",
        "entries of earlier terms are committed by counting replicas: one that is on a majority is "
        "still overwritten (figure 8)"},
       &Rules::commit_needs_own_term},
      {{"vote_without_log_check",
        "votes go to any candidate of a new term: a leader may lack committed entries, and removes "
        "them elsewhere"},
       &Rules::vote_needs_log_check},
      {{"retry_applies_twice",
        "the session table is ignored: a command that was sent again is applied again"},
       &Rules::retry_applies_once},
  };
}

std::vector<Variant<Rules>> variants_of_later_chapters() {
  return {
      {{"snapshot_forgets_sessions",
        "a snapshot holds the keys and not the session table: who was sent one applies a command "
        "again that its client sends again"},
       &Rules::snapshot_holds_sessions},
      {{"snapshot_cuts_newer_entries",
        "a server that is sent a snapshot begins its log anew behind it: entries that it had "
        "promised to keep are gone"},
       &Rules::snapshot_keeps_newer_entries},
      {{"pre_vote_despite_leader",
        "a server that hears the leader encourages another one to stand: whoever comes back from a "
        "partition deposes a leader that nobody else misses"},
       &Rules::pre_vote_needs_silence},
      {{"leader_without_majority",
        "a leader does not notice that no majority answers: its clients wait in vain"},
       &Rules::leader_needs_majority},
      {{"read_confirmed_by_late_answer",
        "an answer to a heartbeat confirms reads that came after the heartbeat: a leader that was "
        "deposed meanwhile answers them with what has been overwritten"},
       &Rules::answer_confirms_earlier_reads},
      {{"lease_ignores_restart",
        "a server that restarts votes at once, though the leader's lease counts on its silence"},
       &Rules::lease_outlives_restart},
      {{"lease_by_wall_clock",
        "leases are measured by the wall clock: when that is set back, a leader believes in its "
        "lease for longer than the others do"},
       &Rules::lease_is_monotonic},
      {{"lease_kept_in_transfer",
        "a leader that hands over goes on reading by its lease, when its successor is elected"},
       &Rules::lease_ends_with_transfer},
  };
}

std::vector<Variant<Rules>> variants_of_membership() {
  return {
      {{"members_change_before_own_commit",
        "a new leader changes the members at once: its change and one that its predecessor began "
        "make two majorities that know nothing of each other"},
       &Rules::change_needs_own_commit},
      {{"replacement_at_once",
        "whoever replaces a member counts at once, and the replaced one no more: a majority before "
        "the change and one after it need have no server in common"},
       &Rules::replacement_is_joint},
      {{"joint_change_ends_uncommitted",
        "a leader ends a joint change before both majorities have its beginning: who has missed "
        "that is elected by the old members alone"},
       &Rules::joint_change_is_committed},
  };
}

// Returns the variants modeled on real incidents. Each has a report in scenarios/incidents/.
std::vector<Variant<Rules>> variants_of_the_wild() {
  return {
      {{"entry_without_sync",
        "a follower says that it has entries before they are on its disk: after a crash it has "
        "not, and what was committed is on too few servers"},
       &Rules::entry_is_synced},
      {{"forgotten_is_a_conflict",
        "entries that follow what the log has forgotten are taken for a conflict: a late message "
        "makes a follower remove what it had promised to keep"},
       &Rules::forgotten_is_no_conflict},
      {{"write_error_is_survived",
        "a leader whose disk takes no entries removes them and leads on: a follower that was sent "
        "one keeps it, and takes the next at its place for the same"},
       &Rules::write_error_is_fatal},
  };
}

}  // namespace

const std::vector<Variant<Rules>>& variants() {
  static const std::vector<Variant<Rules>> rows = [] {
    std::vector<Variant<Rules>> all = variants_of_the_paper();
    for (Variant<Rules>& variant : variants_of_later_chapters()) all.push_back(std::move(variant));
    for (Variant<Rules>& variant : variants_of_membership()) all.push_back(std::move(variant));
    for (Variant<Rules>& variant : variants_of_the_wild()) all.push_back(std::move(variant));
    return all;
  }();
  return rows;
}

}  // namespace ordeal::protocols::raft
