#include "protocols/paxos/client.hpp"

#include <algorithm>

#include "sim/world.hpp"

namespace ordeal::protocols::paxos {

PaxosClient::PaxosClient(const Cluster& cluster, sim::Node& machine, int process,
                         const ClientOptions& options, sim::Duration response_timeout)
    : machine_(machine),
      options_(options),
      response_timeout_(response_timeout),
      servers_(cluster.nodes),
      target_(static_cast<std::size_t>(process) % cluster.nodes.size()),
      session_(static_cast<std::uint64_t>(process) + 1) {}

Outcome PaxosClient::perform(const Operation& operation) {
  static constexpr sim::Duration kBackoff = std::chrono::milliseconds(10);
  const Command command{session_,      ++serial_,       operation.function,
                        operation.key, operation.value, operation.expected};
  const sim::Node* through = machine_.world().find(operation.through);
  const sim::Duration deadline = machine_.clock().monotonic() + options_.timeout;
  while (true) {
    const sim::Duration left = deadline - machine_.clock().monotonic();
    if (left <= sim::Duration::zero()) break;
    const sim::NodeId server = through != nullptr ? through->id() : servers_[target_];
    const auto reply = machine_.call(server, command, std::min(left, response_timeout_));
    const bool is_served =
        reply && (reply->status == Status::ok || reply->status == Status::mismatch);
    if (is_served) return outcome_of(*reply);
    const bool is_refused = reply && reply->status == Status::not_leader;
    // The command may have taken effect, so sending it again counts as a retry.
    if (!is_refused && !options_.retries) break;
    choose_next(reply ? &*reply : nullptr);
    if (reply) machine_.sleep(kBackoff);
  }
  return operation.function == Function::read ? Outcome::failed("timeout")
                                              : Outcome::in_doubt("timeout");
}

// Switches to the leader named in `rejection`, or to the next server if no other server is named.
// `rejection` is null after a timeout.
void PaxosClient::choose_next(const ClientReply* rejection) {
  const auto hint = rejection != nullptr && rejection->leader
                        ? std::ranges::find(servers_, *rejection->leader)
                        : servers_.end();
  const auto hinted = static_cast<std::size_t>(hint - servers_.begin());
  target_ = hint == servers_.end() || hinted == target_ ? (target_ + 1) % servers_.size() : hinted;
}

Outcome PaxosClient::outcome_of(const ClientReply& reply) const {
  Outcome outcome = reply.status == Status::mismatch ? Outcome::refused("not the expected value")
                                                     : Outcome::ok(reply.value);
  outcome.served_by = machine_.world().node(*reply.leader).name() + ", leader in ballot " +
                      std::to_string(reply.ballot.number);
  return outcome;
}

}  // namespace ordeal::protocols::paxos
