// Implements joint consensus (dissertation, section 4.3), which replaces one member with another in
// a single change. A majority of the old configuration (C_old) and a majority of the new one
// (C_new) need not overlap. The cluster therefore passes through a joint configuration (C_old,new),
// in which elections and commitment require both majorities.
#include <algorithm>

#include "protocols/algorithms/raft/raft.hpp"

namespace ordeal::protocols::raft {

ClientReply Raft::on(const ReplaceMember& request, sim::NodeId) {
  if (role_ != Role::leader || is_transferring_) return reply(Status::not_leader);
  const Term term = current_term();
  if (!wait_until_change_is_allowed(term, request.replacement)) return reply(Status::deposed);
  const bool is_already_member = members_.has(request.replacement);
  if (is_already_member && !members_.has(request.server))
    return confirmed_reply(Status::ok);  // a duplicate
  if (is_already_member || !members_.has(request.server)) return confirmed_reply(Status::mismatch);
  append({term, sim::Payload::of(ConfigurationChange{request.replacement, request.server})});
  return end_joint_change(term);
}

// Leaves the joint configuration by appending the same command again, this time as the C_new entry.
// A leader that is elected in the joint configuration also calls this, to finish its predecessor's
// change.
ClientReply Raft::end_joint_change(Term term) {
  // Pitfall: until C_old,new is committed, a server that lacks it can be elected by C_old alone,
  // while C_new alone commits our entries.
  if (options_.rules.joint_change_is_committed) {
    progress_.wait([&] {
      return !leads(term) || commit_index_ >= std::max(no_op_index_, members_.changed_at());
    });
  }
  if (!leads(term)) return reply(Status::deposed);
  if (!members_.is_joint()) return reply(Status::ok);
  return commit_change(log_[members_.changed_at()].command);
}

}  // namespace ordeal::protocols::raft
