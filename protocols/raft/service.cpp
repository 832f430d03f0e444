// Handles client commands (Ongaro and Ousterhout 2014, section 8; dissertation, section 6.3).
#include "protocols/raft/raft.hpp"

namespace ordeal::protocols::raft {

ClientReply Raft::on(const Command& command, sim::NodeId) {
  if (role_ != Role::leader || is_transferring_) return reply(Status::not_leader);
  return propose(command);
}

// Appends `command` and blocks until it is applied. Returns `deposed` if this server loses
// leadership first.
ClientReply Raft::propose(const Command& command) {
  append({current_term(), command});
  sim::Future<Status> result(node_);
  proposals_.push_back({log_.last_index(), &result});
  return reply(result.get());
}

ClientReply Raft::reply(Status status, std::optional<std::int64_t> value) const {
  return {status, value, current_term(), leader_};
}

}  // namespace ordeal::protocols::raft
