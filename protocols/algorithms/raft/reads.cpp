// Implements read-only queries that bypass the log (dissertation, section 6.4): read index,
// follower reads and lease reads.
#include "protocols/algorithms/raft/raft.hpp"

namespace ordeal::protocols::raft {

// A read needs no log entry, but it must observe every entry committed before it began, and this
// server may be behind or may have been deposed.
rsm::Status Raft::read_barrier() {
  const bool forwards_to_leader = options_.follower_reads && role_ != Role::leader && leader_;
  const ReadIndexReply reply = forwards_to_leader ? request_read_index() : read_index();
  if (reply.status == Status::not_leader) return rsm::Status::not_leader;
  // After a timeout this server is probably partitioned, and the client should try another one.
  const bool is_applied =
      reply.status == Status::ok &&
      progress_.wait(options_.election_timeout.low, [&] { return last_applied_ >= reply.index; });
  return is_applied ? rsm::Status::ok : rsm::Status::unknown;
}

ReadIndexReply Raft::on(const ReadIndex&, sim::NodeId) { return read_index(); }

ReadIndexReply Raft::request_read_index() {
  const auto response = node_.call(*leader_, ReadIndex{current_term()}, 2 * options_.rpc_timeout);
  return response.value_or(ReadIndexReply{Status::deposed, 0});
}

// Returns the read index, which covers every entry committed before the call. Blocks until
// leadership is confirmed. Fails with `not_leader` or `deposed`.
ReadIndexReply Raft::read_index() {
  if (role_ != Role::leader) return {Status::not_leader, 0};
  const Term term = current_term();
  if (options_.rules.read_needs_own_commit) {
    // A new leader has all committed entries, but does not know which they are until it commits an
    // entry of its own term.
    progress_.wait([&] { return !leads(term) || commit_index_ >= no_op_index_; });
    if (!leads(term)) return {Status::deposed, 0};
  }
  // Pitfall: record the commit index before the heartbeats, not after. They prove that no other
  // leader had committed more when they were sent, and say nothing about later times.
  const LogIndex index = commit_index_;
  if (options_.rules.read_needs_heartbeat && !has_lease()) {
    const std::uint64_t round = ++read_round_;
    work_.notify_all();
    progress_.wait([&] {
      return !leads(term) || majority_value(&Follower::confirmed_round, read_round_) >= round;
    });
    if (!leads(term)) return {Status::deposed, 0};
  }
  return {Status::ok, index};
}

// Records a reply from `follower`. The reply confirms our leadership only as of the time the
// request was sent. Ignores a reply to an earlier round than the one already confirmed.
void Raft::record_ack(Follower& follower, const RequestStamp& stamp) {
  sim::require(stamp.round <= read_round_, "a reply must belong to the current leadership");
  if (stamp.round < follower.confirmed_round) return;
  const bool uses_send_round = options_.rules.reply_confirms_only_earlier_reads;
  follower.confirmed_round = uses_send_round ? stamp.round : read_round_;
  follower.sent_at = stamp.sent_at;
}

Raft::RequestStamp Raft::request_stamp() const {
  return {read_round_, static_cast<std::uint64_t>(lease_clock().count())};
}

// Returns true if the leader's lease is valid. A server that has heard from us votes for no other
// candidate within the minimum election timeout, by its own clock. The lease is shortened for the
// worst case, in which its clock runs fast and ours slow.
bool Raft::has_lease() const {
  if (!options_.leases || lease_is_revoked_) return false;
  constexpr std::int64_t kMillion = 1'000'000;
  const auto drift = static_cast<std::int64_t>(options_.drift_max);
  const sim::Duration span =
      options_.election_timeout.low / (kMillion + drift) * (kMillion - drift);
  return lease_clock() - last_majority_contact() < span;
}

// Returns the time by which leases are measured. Pitfall: if the wall clock is used and is set
// back, the lease is extended by the same amount.
sim::Duration Raft::lease_clock() const {
  return options_.rules.lease_is_monotonic ? node_.clock().monotonic()
                                           : node_.clock().wall().time_since_epoch();
}

}  // namespace ordeal::protocols::raft
