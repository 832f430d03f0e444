// Implements log replication and commitment (Ongaro and Ousterhout 2014, sections 5.3 and 5.4.2).
#include <algorithm>
#include <boost/container/small_vector.hpp>
#include <functional>
#include <utility>

#include "protocols/algorithms/raft/events.hpp"
#include "protocols/algorithms/raft/raft.hpp"

namespace ordeal::protocols::raft {

// Leader

void Raft::append(const Entry& entry) {
  log_.append(entry);
  apply_configuration_entry(log_.last_index(), entry);
  node_.emit(Appended{log_.last_index(), log_.last_index()});
  node_.reached("entry_appended_unsynced");
  work_.notify_all();
}

// Replicates the log to `follower` while this server leads `term`. Runs in one fiber per follower.
// Entries appended while a request is in flight are batched into the next one. A request that times
// out is retried, and the retry doubles as the heartbeat.
void Raft::replicate(Follower& follower, Term term) {
  while (leads(term)) {
    if (follower.next_index <= log_.before_first()) {
      send_snapshot(follower, term);
      continue;
    }
    if (!send_entries(follower, term)) continue;
    work_.wait(options_.heartbeat, [&] {
      return !leads(term) || lacks_entries(follower) || follower.confirmed_round < read_round_;
    });
  }
}

// Implements pipelining (dissertation, section 10.2.2). Each additional fiber keeps one more
// request in flight. The fiber idles while the follower is not keeping up, because it would only
// resend the same entries.
void Raft::replicate_pipelined(Follower& follower, Term term) {
  while (leads(term)) {
    work_.wait([&] {
      const bool takes_entries =
          follower.is_keeping_up && follower.next_index > log_.before_first();
      return !leads(term) || (takes_entries && lacks_entries(follower));
    });
    if (leads(term)) send_entries(follower, term);
  }
}

// Sends one AppendEntries and processes the reply. Returns true if the follower replied and this
// server still leads `term`.
bool Raft::send_entries(Follower& follower, Term term) {
  sim::require(follower.match_index < follower.next_index, "match_index < next_index");
  const RequestStamp stamp = request_stamp();
  AppendEntries request = next_entries_for(follower);
  const LogIndex first = follower.next_index;
  follower.next_index += request.entries.size();
  if (!options_.rules.match_needs_ack) follower.match_index = follower.next_index - 1;
  const auto reply = node_.call(follower.id, std::move(request), options_.rpc_timeout);
  if (!leads(term)) return false;
  const bool was_keeping_up = std::exchange(follower.is_keeping_up, reply && reply->success);
  if (follower.is_keeping_up && !was_keeping_up && options_.pipeline > 1) work_.notify_all();
  if (!reply) {
    follower.send_from(std::min(follower.next_index, first));
    return false;
  }
  if (reply->term > term) {
    become_follower(reply->term);
    return false;
  }
  record_ack(follower, stamp);
  // The reply can point past our log only after truncate_from().
  const LogIndex next = std::min(reply->next, log_.last_index() + 1);
  if (reply->success) {  // replies may arrive out of order
    follower.next_index = std::max(follower.next_index, next);
    follower.match_index = std::max(follower.match_index, next - 1);
    if (follower.match_index > commit_index_) advance_commit_index();
  } else {
    follower.send_from(next);
  }
  progress_.notify_all();
  return true;
}

AppendEntries Raft::next_entries_for(const Follower& follower) const {
  AppendEntries request;
  request.term = current_term();
  request.leader = node_.id();
  request.previous = {log_.term_at(follower.next_index - 1), follower.next_index - 1};
  request.leader_commit = commit_index_;
  const std::uint64_t waiting = log_.last_index() - request.previous.index;
  const std::uint64_t count = std::min(waiting, options_.batch_max);
  request.entries.reserve(count);
  for (std::uint64_t i = 0, bytes = 0; i < count; ++i) {
    const Entry& entry = log_[follower.next_index + i];
    if (count > 1 && (bytes += log_.size_of(entry)) > kBatchBytesMax && i > 0) break;
    request.entries.push_back(entry);
  }
  return request;
}

// Syncs the leader's log in parallel with replication (dissertation, section 10.2.1). The leader's
// disk counts toward the majority like any other. One sync covers all entries appended before it
// began.
void Raft::sync_own_log(Term term) {
  while (leads(term)) {
    const LogIndex covered = log_.last_index();
    if (options_.rules.write_error_is_fatal) {
      log_.sync();
    } else if (!log_.try_sync()) {
      truncate_from(log_.last_index() + 1);
      continue;
    }
    // Pitfall: if a new leader truncated our log during the sync, `covered` refers to other
    // entries.
    if (!leads(term)) return;
    own_match_index_ = covered;
    advance_commit_index();
    work_.wait([&] { return !leads(term) || log_.last_index() > own_match_index_; });
  }
}

// Abandons the entries from `index` on after a disk error. Only a broken variant does this. It is
// unsafe because followers may already have these entries, and new entries will reuse the same
// indexes in the same term.
void Raft::truncate_from(LogIndex index) {
  for (Follower& follower : followers_) follower.send_from(std::min(follower.next_index, index));
  while (!proposals_.empty() && proposals_.back().index >= index) {
    proposals_.back().result->set(rsm::Status::unknown);
    proposals_.pop_back();
  }
  if (members_.truncate_from(index)) refresh_voter_status();
  node_.emit(Truncated{index});
}

// Commits the highest index stored on a majority, if its entry is from the current term.
//
// Pitfall: an entry from an earlier term is not committed just because a majority stores it. A
// server that lacks it, but whose last entry has a later term, can still be elected and overwrite
// it (figure 8). The entry is committed indirectly with the first entry of the current term, after
// which no such server can win an election.
void Raft::advance_commit_index() {
  const LogIndex agreed = majority_value(&Follower::match_index, own_match_index_);
  if (agreed <= commit_index_) return;
  if (options_.rules.commit_needs_own_term && log_.term_at(agreed) != current_term()) return;
  commit_and_apply(agreed);
  node_.reached("committed_before_reply");
  step_down_if_removed();
}

// Returns the greatest value that a majority has reached, using `own` for this server and the field
// `progress` for followers. During joint consensus, both majorities must have reached it.
std::uint64_t Raft::majority_value(std::uint64_t Follower::*progress, std::uint64_t own) const {
  const auto reached_by = [&](const Membership::Members& servers, bool VoterStatus::*counts) {
    boost::container::small_vector<std::uint64_t, 16> values;
    if (voter_status_.*counts) values.push_back(own);
    for (const Follower& follower : followers_) {
      if (follower.voter_status.*counts) values.push_back(follower.*progress);
    }
    const auto median = values.begin() + static_cast<std::ptrdiff_t>(servers.size() / 2);
    std::nth_element(values.begin(), median, values.end(), std::greater<>());
    return *median;
  };
  const std::uint64_t reached = reached_by(members_.members(), &VoterStatus::is_member);
  return members_.is_joint()
             ? std::min(reached, reached_by(members_.outgoing(), &VoterStatus::is_outgoing))
             : reached;
}

// All servers

AppendEntriesReply Raft::on(const AppendEntries& request, sim::NodeId) {
  AppendEntriesReply reply{request.term, false, 0};
  if (request.term >= current_term()) {
    on_leader_contact(request.term, request.leader);
    const bool is_compacted = request.previous.index < log_.before_first();
    if (is_compacted && !options_.rules.compacted_entries_match) {
      log_.reset_to_snapshot(snapshot_file_.covers());
      node_.emit(Truncated{log_.last_index() + 1});
    }
    reply.success = log_.has(request.previous);
    reply.next = reply.success ? store(request) : conflict_hint(request.previous);
  }
  sync_vote();
  if (options_.rules.entry_is_synced) log_.sync();
  // Pitfall: during the sync, a newer leader may have truncated these entries, so they must not be
  // acknowledged.
  if (request.term < current_term()) return {current_term(), false, 0};
  return reply;
}

// Records a message from `leader` and postpones the next election.
// REQUIRES: term >= current_term().
void Raft::on_leader_contact(Term term, sim::NodeId leader) {
  if (term > current_term() || role_ != Role::follower) become_follower(term);
  leader_ = leader;
  election_timer_start_ = node_.clock().monotonic();
  last_leader_contact_ = lease_clock();
}

// Stores the request's entries, without syncing, and advances the commit index. Returns the index
// after the last of them.
LogIndex Raft::store(const AppendEntries& request) {
  const Log::StoreResult stored = log_.store(request.previous.index, request.entries);
  if (stored.truncated_from != 0) {
    if (members_.truncate_from(stored.truncated_from)) refresh_voter_status();
    node_.emit(Truncated{stored.truncated_from});
  }
  if (stored.appended_from != 0) {
    for (LogIndex i = stored.appended_from; i <= log_.last_index(); ++i) {
      apply_configuration_entry(i, request.entries[i - request.previous.index - 1]);
    }
    node_.emit(Appended{stored.appended_from, log_.last_index()});
    node_.reached("entry_appended_unsynced");
  }
  // Entries after the last new one may be left over from an old leader. They must not be committed,
  // even if the leader's commit index is higher.
  const LogIndex last_new = request.previous.index + request.entries.size();
  const LogIndex through = std::min(request.leader_commit, last_new);
  if (through > commit_index_) commit_and_apply(through);
  return last_new + 1;
}

// Returns the index that the leader should try after a failed consistency check. Skips the whole
// conflicting term at once (end of section 5.3).
LogIndex Raft::conflict_hint(const Position& previous) const {
  if (previous.index > log_.last_index()) return log_.last_index() + 1;
  return log_.first_of_term_at(previous.index);
}

// Commits and applies the entries up to `through` and completes their proposals. Applying never
// blocks, so `last_applied_` equals `commit_index_` outside this function.
void Raft::commit_and_apply(LogIndex through) {
  commit_index_ = through;
  while (last_applied_ < commit_index_) {
    const Entry& entry = log_[++last_applied_];
    sim::Payload result;
    if (entry.command && !is_configuration_change(entry))
      result = machine_.apply(last_applied_, entry.command);
    if (!proposals_.empty() && proposals_.front().index == last_applied_) {
      proposals_.front().result->set(std::move(result));
      proposals_.pop_front();
    }
  }
  node_.emit(Committed{commit_index_, current_term()});
  progress_.notify_all();
  take_snapshot_when_due();
}

}  // namespace ordeal::protocols::raft
