// Handles client requests (Lamport 2001, section 3). The server replies to a command once it has
// been chosen for an instance and all instances up to that one have been applied.
#include "protocols/paxos/events.hpp"
#include "protocols/paxos/paxos.hpp"

namespace ordeal::protocols::paxos {

// If any server may propose, two proposers can livelock: each new ballot preempts the other's
// before its phase 2. No deterministic rule can guarantee progress (Fischer, Lynch and Paterson,
// 1985), but random backoff soon ends the duel.
ClientReply Paxos::on(const Command& command, sim::NodeId) {
  node_.emit(CommandReceived{command});
  const sim::Duration deadline = node_.clock().monotonic() + options_.response_timeout;
  while (options_.any_node_proposes && node_.clock().monotonic() < deadline) {
    if (role_ == Role::acceptor && lease_.allows(node_.id())) prepare();
    progress_.wait([&] { return role_ != Role::proposer; });
    if (const auto response = serve(command)) return *response;
    // A server that still leads was not preempted. The request is a delayed duplicate whose result
    // is no longer stored.
    const bool pauses = options_.rules.preempted_backs_off || role_ == Role::leader;
    if (pauses) node_.sleep(node_.draw("pause", options_.backoff));
  }
  if (role_ != Role::leader) return {Status::not_leader, {}, ballot_, leader_};
  return serve(command).value_or(reply({Status::preempted, {}}));
}

// Gets `command` chosen and applied, and returns the reply. Returns nullopt if this server is not
// the leader, is preempted first, or no longer has the result.
std::optional<ClientReply> Paxos::serve(const Command& command) {
  if (role_ != Role::leader) return std::nullopt;
  if (command.function == Function::read) return serve_read(command.key);
  const Ballot ballot = ballot_;
  Pending& pending = pending_[command.session];
  if (pending.ballot != ballot || pending.serial != command.serial) {  // not a retry
    pending = {ballot, command.serial, next_instance_++};
    node_.spawn("propose", [this, ballot, decree = Decree{pending.instance, command}] {
      propose(ballot, {decree});
    });
  }
  const Instance instance = pending.instance;
  progress_.wait([&] { return !leads(ballot) || learner_.applied() >= instance; });
  const std::optional<Result> result = learner_.result_of(command);
  return result ? std::optional(reply(*result)) : std::nullopt;
}

// Serves a linearizable read without using an instance. The read must observe every value chosen
// before it began, possibly under another leader, so it needs the lease or a quorum's confirmation.
// Returns nullopt if leadership cannot be confirmed.
std::optional<ClientReply> Paxos::serve_read(const std::string& key) {
  const Ballot ballot = ballot_;
  // A new leader must first finish the instances that earlier leaders may have had chosen.
  progress_.wait([&] { return !leads(ballot) || learner_.applied() >= unfinished_through_; });
  if (!leads(ballot)) return std::nullopt;
  if (lease_.is_held()) {
    node_.emit(ReadUnderLease{key});
  } else if (options_.rules.read_needs_quorum && !is_accepted(ballot, {})) {
    return std::nullopt;
  }
  return reply({Status::ok, learner_.read(key)});
}

ClientReply Paxos::reply(const Result& result) const {
  return {result.status, result.value, ballot_, leader_};
}

}  // namespace ordeal::protocols::paxos
