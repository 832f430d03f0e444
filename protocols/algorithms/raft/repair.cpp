// Implements recovery from damaged files, after R. Alagappan et al., "Protocol-Aware Recovery for
// Consensus-Based Storage", FAST 2018.
//
// A server that discarded damaged entries and carried on could elect a leader that lacks committed
// entries. Instead, it records where its log ended (see Salvage). Until its log reaches that
// position again, it votes as if it still had the old log, and starts no elections. Any log that
// reaches the position has all committed entries that the server ever acknowledged.
//
// A leader restores the log by ordinary replication. The server also fetches missing entries by
// position from any peer, even from another damaged one. A cluster without a leader thus recovers
// if each entry is intact somewhere.
//
// Unlike in the paper, positions are not stored apart from the entries. If the last entry is
// damaged, its position is unknown and only a leader can end the repair.
#include <algorithm>

#include "protocols/algorithms/raft/events.hpp"
#include "protocols/algorithms/raft/raft.hpp"

namespace ordeal::protocols::raft {

void Raft::repair() {
  Position end;
  Position missing;  // The entries after this one, through `end`, are salvaged.
  std::size_t peer = 0;
  while (is_repairing()) {
    if (end != vote_.lost_end()) end = missing = *vote_.lost_end();
    missing = salvage_.first_missing(missing, log_.last_index());
    if (missing.index <= log_.last_index()) append_salvaged();
    if (!is_repairing() || fetch_from(followers_[peer].id, missing)) continue;
    peer = (peer + 1) % followers_.size();
    if (peer == 0) node_.sleep(options_.heartbeat);
  }
  // Pitfall: a crash must not find the old end forgotten and the restored entries unsynced.
  log_.sync();
  salvage_.discard();
  vote_.set_lost_end(std::nullopt);
  vote_.sync();
  node_.emit(Repaired{log_.last_index()});
}

// Appends the salvaged entries through the old end of the log, if they continue the current log.
// Pitfall: they must never replace entries, which a leader may have sent since the restart.
void Raft::append_salvaged() {
  AppendEntries request;
  request.previous = *vote_.lost_end();
  while (request.previous.index > log_.last_index()) {
    const Salvage::Link* link = salvage_.find(request.previous);
    if (link == nullptr) return;
    request.entries.push_back(link->entry);
    request.previous = link->previous;
  }
  if (request.previous != log_.last()) return;
  std::ranges::reverse(request.entries);
  store(request);
}

// Asks `peer` for the entry at `missing` and its predecessors. Returns true if that made progress.
bool Raft::fetch_from(sim::NodeId peer, Position missing) {
  const auto reply = node_.call(peer, FetchEntries{missing}, options_.rpc_timeout);
  if (!reply || !is_repairing()) return false;
  if (reply->term > current_term()) become_follower(reply->term);
  // A leader of the old end's term, or of a later one, has every entry that this server has helped
  // to commit, or will help to commit with an acknowledgment that is still in flight.
  if (reply->leader_end && reply->term >= vote_.lost_end()->term &&
      reply->leader_end < vote_.lost_end()) {
    vote_.set_lost_end(reply->leader_end);
    return true;
  }
  if (missing.index <= log_.last_index()) return false;
  Position previous = reply->previous;
  for (const Entry& entry : reply->entries) {
    salvage_.add({previous, entry});
    previous = {entry.term, previous.index + 1};
  }
  // A leader sends its own snapshot.
  if (reply->entries.empty() && reply->snapshot_index >= missing.index && !has_recent_leader())
    fetch_snapshot(peer);
  return !reply->entries.empty();
}

// Installs the snapshot of `peer`, unless the transfer fails. A snapshot holds only committed
// state, so it need not come from a leader.
void Raft::fetch_snapshot(sim::NodeId peer) {
  constexpr int kTimeoutsMax = 10;  // in a row
  std::string bytes;
  Position last;
  int timeouts = 0;
  while (true) {
    const auto reply = node_.call(peer, FetchSnapshot{bytes.size()}, options_.rpc_timeout);
    if (!is_repairing()) return;
    if (!reply && (bytes.empty() || ++timeouts == kTimeoutsMax)) return;
    if (!reply) continue;
    timeouts = 0;
    if (reply->term > current_term()) become_follower(reply->term);
    if (reply->chunk.empty() || (!bytes.empty() && reply->last != last)) return;
    last = reply->last;
    bytes.append(reply->chunk.begin(), reply->chunk.end());
    if (reply->is_last) return install(Snapshot::of(bytes));
  }
}

FetchEntriesReply Raft::on(const FetchEntries& request, sim::NodeId) {
  FetchEntriesReply reply{current_term(), request.last, {}, snapshot_file_.covers().last.index, {}};
  if (role_ == Role::leader) reply.leader_end = log_.last();
  for (std::size_t bytes = 0; reply.entries.size() < options_.batch_max;) {
    const std::optional<Salvage::Link> link = find_entry(reply.previous);
    if (!link) break;
    if ((bytes += log_.size_of(link->entry)) > kBatchBytesMax && !reply.entries.empty()) break;
    reply.entries.push_back(link->entry);
    reply.previous = link->previous;
  }
  std::ranges::reverse(reply.entries);
  sync_vote();
  return reply;
}

// By the Log Matching Property, an entry with this term and index is the same on every server.
std::optional<Salvage::Link> Raft::find_entry(const Position& position) const {
  if (position.index > log_.before_first() && log_.has(position))
    return Salvage::Link{log_.prefix(position.index - 1).last, log_[position.index]};
  const Salvage::Link* link = salvage_.find(position);
  return link != nullptr ? std::optional(*link) : std::nullopt;
}

FetchSnapshotReply Raft::on(const FetchSnapshot& request, sim::NodeId) {
  const std::shared_ptr<const std::string> bytes = snapshot_file_.bytes();
  if (bytes == nullptr || request.offset >= bytes->size()) return {};
  const std::string chunk = bytes->substr(request.offset, options_.snapshot_chunk_max);
  FetchSnapshotReply reply{current_term(),
                           snapshot_file_.covers().last,
                           {chunk.begin(), chunk.end()},
                           request.offset + chunk.size() == bytes->size()};
  sync_vote();
  return reply;
}

}  // namespace ordeal::protocols::raft
