#include "protocols/algorithms/epaxos/client.hpp"

#include "protocols/algorithms/epaxos/messages.hpp"

namespace ordeal::protocols::epaxos {

Outcome FailoverClient::perform(const Operation& operation) {
  const Request request{
      id_, ++serial_, {operation.function, operation.key, operation.value, operation.expected}};
  for (start_timeout(); has_time();) {
    const sim::NodeId replica = replica_for(operation);
    const sim::Duration timeout = std::min(time_left(), options_.response_timeout());
    if (const auto reply = machine_.call(replica, request, timeout)) {
      Outcome outcome =
          reply->mismatch ? Outcome::refused("not the expected value") : Outcome::ok(reply->value);
      outcome.served_by = machine_.kernel().name_of(replica);
      return outcome;
    }
    ++target_;
    if (!client_.retries) break;
    // Back off, because a refused connection may take no time.
    if (has_time()) machine_.sleep(std::min(time_left(), options_.round_timeout / 10));
  }
  return request.is_read() ? Outcome::failed("timeout") : Outcome::in_doubt("timeout");
}

sim::NodeId FailoverClient::replica_for(const Operation& operation) const {
  for (const sim::NodeId replica : options_.replicas) {
    if (operation.through == machine_.kernel().name_of(replica)) return replica;
  }
  return options_.replicas[target_ % options_.replicas.size()];
}

}  // namespace ordeal::protocols::epaxos
