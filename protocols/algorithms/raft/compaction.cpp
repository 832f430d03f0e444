// Implements log compaction (Ongaro and Ousterhout 2014, section 7; dissertation, chapter 5). A
// snapshot of the state machine replaces the log entries that produced it.
#include <algorithm>
#include <utility>

#include "protocols/algorithms/raft/events.hpp"
#include "protocols/algorithms/raft/raft.hpp"

namespace ordeal::protocols::raft {

// Taking snapshots (all servers)

void Raft::take_snapshot_when_due() {
  const LogIndex covered = snapshot_file_.covers().last.index;
  if (is_taking_snapshot_ || last_applied_ < covered + options_.snapshot_every) return;
  is_taking_snapshot_ = true;
  node_.spawn("take_snapshot", [this] { take_snapshot(); });
}

// Saves a snapshot and compacts the log up to the previous snapshot only. A follower that lags
// slightly can then catch up from the log and needs no snapshot.
void Raft::take_snapshot() {
  // False only if a broken variant has lost applied entries.
  const bool is_in_log = last_applied_ <= log_.last_index();
  // A snapshot cannot store a joint configuration.
  if (!is_in_log || members_.is_joint_at(last_applied_)) {
    is_taking_snapshot_ = false;
    return;
  }
  const LogIndex before = snapshot_file_.covers().last.index;
  save_snapshot({log_.prefix(last_applied_), members_.at(last_applied_), machine_.snapshot()});
  log_.compact_through(before);
  node_.emit(Compacted{log_.before_first()});
  node_.reached("snapshot_taken");
  is_taking_snapshot_ = false;
}

// Pitfall: the term must be durable first. After a crash, this server could otherwise follow a
// deposed leader whose log conflicts with the snapshot.
void Raft::save_snapshot(const Snapshot& snapshot) {
  sync_vote();
  snapshot_file_.save(snapshot);
}

// Sending snapshots (leader)

// Sends the snapshot to `follower`, one chunk per message. The whole transfer uses the same
// snapshot, even if a newer one is taken in the meantime.
void Raft::send_snapshot(Follower& follower, Term term) {
  const std::shared_ptr<const std::string> bytes = snapshot_file_.bytes();
  sim::require(bytes != nullptr,
               "a snapshot must cover the compacted entries that a follower lacks");
  const Position last = snapshot_file_.covers().last;
  std::uint64_t sent = 0;
  while (leads(term)) {
    const RequestStamp stamp = request_stamp();
    const std::string chunk = bytes->substr(sent, options_.snapshot_chunk_max);
    const bool is_last = sent + chunk.size() == bytes->size();
    const InstallSnapshot request{term,   node_.id(), last, sent, {chunk.begin(), chunk.end()},
                                  is_last};
    const auto reply = node_.call(follower.id, request, options_.rpc_timeout);
    if (!leads(term)) return;
    if (!reply && sent == 0) return;
    if (!reply) continue;
    if (reply->term > term) return become_follower(reply->term);
    record_ack(follower, stamp);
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
  on_leader_contact(request.term, request.leader);
  if (request.last != incoming_.last) incoming_ = {request.last, {}};
  // Chunks may be duplicated, delayed or reordered. Accept only the next one.
  if (request.offset == incoming_.bytes.size()) {
    incoming_.bytes.append(request.chunk.begin(), request.chunk.end());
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
  save_snapshot(snapshot);
  const Position last = snapshot.covers.last;
  if (options_.rules.snapshot_keeps_newer_entries && log_.has(last)) {
    if (last.index > commit_index_) commit_and_apply(last.index);
    return;
  }
  log_.reset_to_snapshot(snapshot.covers);
  machine_.restore(snapshot.machine);
  members_ = {last.index, snapshot.members};
  refresh_voter_status();
  last_applied_ = commit_index_ = last.index;
  progress_.notify_all();
  node_.emit(Compacted{last.index});
  node_.emit(SnapshotInstalled{last.index});
  node_.emit(Committed{last.index, current_term()});
}

}  // namespace ordeal::protocols::raft
