// Accepts commands for the state machine (Ongaro and Ousterhout 2014, section 8).
#include "protocols/algorithms/raft/raft.hpp"

namespace ordeal::protocols::raft {

rsm::Result<sim::Payload> Raft::propose(sim::Payload command) {
  if (role_ != Role::leader || is_transferring_) return rsm::Status::not_leader;
  return append_and_wait(std::move(command));
}

// Appends `command` and blocks until it is applied. Returns `unknown` if this server loses
// leadership first.
rsm::Result<sim::Payload> Raft::append_and_wait(sim::Payload command) {
  // Pitfall: register first. If the server pauses in append(), other fibers may run before we do.
  sim::Future<rsm::Result<sim::Payload>> result(node_);
  proposals_.push_back({log_.last_index() + 1, &result});
  append({current_term(), std::move(command)});
  return result.get();
}

ClientReply Raft::reply(Status status) const { return {status, current_term(), leader_}; }

}  // namespace ordeal::protocols::raft
