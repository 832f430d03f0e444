#include "protocols/algorithms/pbft/client.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/inbox.hpp"

namespace ordeal::protocols::pbft {

Outcome QuorumClient::perform(const Operation& operation) {
  const auto now = [this] { return machine_.clock().monotonic(); };
  // The clock keeps the timestamps increasing after a restart.
  timestamp_ = std::max(timestamp_ + 1, static_cast<std::uint64_t>(now().count() / 1000));
  const key_value::Command command{operation.function, operation.key, operation.value,
                                   operation.expected};
  const Request request = signed_by(PrivateKey(machine_), Request{timestamp_, command, {}});
  const std::size_t needed = options_.rules.client_compares_replies ? options_.faulty() + 1 : 1;
  std::map<Digest, std::set<sim::NodeId>> signers;  // by result
  sim::Inbox<Reply> inbox(machine_);
  const sim::Duration deadline = now() + client_.timeout;
  for (sim::Duration send_at = now(); now() < deadline;) {
    if (now() >= send_at) {
      for (const sim::NodeId replica : options_.replicas) {
        if (operation.through.empty() || operation.through == machine_.kernel().name_of(replica)) {
          machine_.send(replica, request);
        }
      }
      send_at = client_.retries ? now() + 2 * options_.retransmit : deadline;
    }
    const auto received = inbox.receive(std::min(send_at, deadline) - now());
    if (!received) continue;
    const Reply& reply = received->message;
    const Statement statement = reply.statement();
    if (reply.client != machine_.id() || reply.timestamp != timestamp_ ||
        !options_.is_replica(reply.signature.signer) ||
        (options_.rules.checks_signatures && !PrivateKey::verify(statement, reply.signature))) {
      continue;
    }
    std::set<sim::NodeId>& agreeing = signers[statement.digest];
    agreeing.insert(reply.signature.signer);
    if (agreeing.size() < needed) continue;
    Outcome outcome = reply.result.mismatch ? Outcome::refused("not the expected value")
                      : operation.function == Function::read ? Outcome::ok(reply.result.value)
                                                             : Outcome::ok();
    for (const sim::NodeId signer : agreeing) {
      outcome.served_by +=
          (outcome.served_by.empty() ? "" : ", ") + machine_.kernel().name_of(signer);
    }
    return outcome;
  }
  return operation.function == Function::read ? Outcome::failed("timeout")
                                              : Outcome::in_doubt("timeout");
}

}  // namespace ordeal::protocols::pbft
