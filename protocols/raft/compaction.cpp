// Implements log compaction (Ongaro and Ousterhout 2014, section 7; dissertation, chapter 5). A
// snapshot of the state machine replaces the log entries that produced it.
#include <algorithm>
#include <utility>

#include "protocols/raft/facts.hpp"
#include "protocols/raft/raft.hpp"

namespace ordeal::protocols::raft {

// Taking snapshots (all servers)

void Raft::take_snapshot_when_due() {
  const LogIndex covered = snapshot_file_.covers().last.index;
  if (takes_snapshot_ || last_applied_ < covered + options_.snapshot_every) return;
  takes_snapshot_ = true;
  node_.spawn("take_snapshot", [this] { take_snapshot(); });
}

// Saves a snapshot and compacts the log up to the previous snapshot only. A follower that lags
// slightly can then catch up from the log and needs no snapshot.
void Raft::take_snapshot() {
  // False only if a broken variant has lost applied entries.
  const bool is_there = last_applied_ <= log_.last_index();
  // A snapshot cannot store a joint configuration.
  if (!is_there || members_.is_joint_at(last_applied_)) {
    takes_snapshot_ = false;
    return;
  }
  const LogIndex before = snapshot_file_.covers().last.index;
  Snapshot snapshot{log_.prefix(last_applied_), members_.at(last_applied_), machine_.state()};
  if (!options_.rules.snapshot_holds_sessions) snapshot.machine.sessions.clear();
  snapshot_file_.save(snapshot);
  log_.forget_through(before);
  node_.note(Forgotten{log_.before_first()});
  node_.reached("snapshot_taken");
  takes_snapshot_ = false;
}

// Sending snapshots (leader)

// Sends the snapshot to `follower`, one chunk per message. The whole transfer uses the same
// snapshot, even if a newer one is taken in the meantime.
void Raft::send_snapshot(Follower& follower, Term term) {
  const std::shared_ptr<const std::string> bytes = snapshot_file_.bytes();
  sim::require(bytes != nullptr, "a snapshot covers what a follower lacks and the log has not");
  const Position last = snapshot_file_.covers().last;
  std::uint64_t sent = 0;
  while (leads(term)) {
    const Question asked = question();
    const std::string piece = bytes->substr(sent, options_.piece_max);
    const bool is_last = sent + piece.size() == bytes->size();
    const InstallSnapshot request{term,   node_.id(), last, sent, {piece.begin(), piece.end()},
                                  is_last};
    const auto reply = node_.call(follower.id, request, options_.rpc_timeout);
    if (!leads(term)) return;
    if (!reply && sent == 0) return;
    if (!reply) continue;
    if (reply->term > term) return become_follower(reply->term);
    note_answer(follower, asked);
    progress_.notify_all();
    if (reply->is_installed) {
      follower.match_index = last.index;
      follower.next_index = last.index + 1;
      return;
    }
    sent = std::min<std::uint64_t>(reply->received, bytes->size());
  }
}

// Installing snapshots (followers)

InstallSnapshotReply Raft::on(const InstallSnapshot& request, sim::NodeId) {
  if (request.term < current_term()) return {current_term(), false, 0};
  hear_leader(request.term, request.leader);
  if (request.last != incoming_.last) incoming_ = {request.last, {}};
  // Chunks may be duplicated, delayed or reordered. Accept only the next one.
  if (request.offset == incoming_.bytes.size()) {
    incoming_.bytes.append(request.piece.begin(), request.piece.end());
    if (request.is_last) install(Snapshot::of(std::exchange(incoming_.bytes, {})));
  }
  sync_vote();
  return {current_term(), commit_index_ >= request.last.index, incoming_.bytes.size()};
}

// Installs a snapshot received from the leader.
//
// Pitfall: a chunk may be delayed, and the leader may underestimate how much of the log this server
// has. If the log contains the snapshot's last entry, it contains the whole prefix. The entries
// after it may already have been acknowledged, so they must be retained.
void Raft::install(const Snapshot& snapshot) {
  snapshot_file_.save(snapshot);
  const Position last = snapshot.covers.last;
  if (options_.rules.snapshot_keeps_newer_entries && log_.has(last)) {
    if (last.index > commit_index_) commit_and_apply(last.index);
    return;
  }
  log_.restart_behind(snapshot.covers);
  machine_.restore(snapshot.machine);
  members_ = {last.index, snapshot.members};
  count_members();
  last_applied_ = commit_index_ = last.index;
  progress_.notify_all();
  node_.note(Forgotten{last.index});
  node_.note(Installed{last.index});
  node_.note(Committed{last.index, current_term()});
}

}  // namespace ordeal::protocols::raft
