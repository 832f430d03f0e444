// Implements leadership transfer (dissertation, section 3.10), used before maintenance or to move
// to a better machine. The leader brings the target up to date and sends TimeoutNow, which makes
// the target start an election immediately.
#include <algorithm>

#include "protocols/algorithms/raft/raft.hpp"

namespace ordeal::protocols::raft {

ClientReply Raft::on(const TransferLeadership& request, sim::NodeId) {
  const auto target = std::find_if(followers_.begin(), followers_.end(),
                                   [&](const Follower& f) { return f.id == request.to; });
  if (role_ != Role::leader || is_transferring_) return reply(Status::not_leader);
  if (target == followers_.end()) return reply(Status::ok);  // the target is this server
  if (!target->voter_status.is_member) return reply(Status::mismatch);
  const Term term = current_term();
  is_transferring_ =
      true;  // Reject new commands during the transfer, or the target may never catch up.
  progress_.wait(options_.election_timeout.high,
                 [&] { return !leads(term) || target->match_index == log_.last_index(); });
  if (leads(term) && target->match_index == log_.last_index()) {
    // Pitfall: servers vote for the target even if they have just heard from us, so our lease is no
    // longer safe. This holds even if the transfer fails, because TimeoutNow may arrive late.
    if (options_.rules.lease_ends_with_transfer) lease_is_revoked_ = true;
    node_.send(target->id, TimeoutNow{term});
    node_.reached("leadership_offered");
    progress_.wait(options_.election_timeout.high, [&] { return !leads(term); });
  }
  if (!leads(term)) return reply(Status::ok);
  is_transferring_ = false;
  return reply(Status::deposed);  // the transfer timed out; this server is still leader
}

void Raft::on(const TimeoutNow& timeout_now, sim::NodeId) {
  if (timeout_now.term == current_term() && role_ == Role::follower && !is_repairing()) {
    become_candidate(ElectionReason::by_transfer);
  }
}

// The leader requested this election, so skip the check for a recently heard leader.
Vote Raft::on(const RequestTransferVote& request, sim::NodeId) { return cast_vote(request.vote); }

}  // namespace ordeal::protocols::raft
