#include "protocols/algorithms/two_phase_commit/client.hpp"

#include <algorithm>
#include <utility>

#include "sim/world.hpp"

namespace ordeal::protocols::two_phase_commit {
namespace {

const char* why(ExecutionStatus status) {
  switch (status) {
    case ExecutionStatus::committed:
      return "";
    case ExecutionStatus::overdrawn:
      return "aborted: overdrawn";
    case ExecutionStatus::refused:
      return "aborted: a participant refused";
    case ExecutionStatus::timeout:
      return "aborted: a participant was silent";
  }
  return "";
}

}  // namespace

Outcome TransactionClient::perform(const Operation& operation) {
  sim::require(operation.function == Function::transaction, "the store supports only transactions");
  return retry_transaction(machine_, client_, options_.rpc_timeout,
                           [&](sim::Duration deadline) { return attempt(operation, deadline); });
}

AttemptResult TransactionClient::attempt(const Operation& operation, sim::Duration deadline) {
  const auto transaction = begin(operation.through, deadline);
  if (!transaction) return {Outcome::failed("no coordinator")};
  const auto executed =
      machine_.call(transaction->coordinator, Execute{*transaction, operation.parts},
                    deadline - machine_.clock().monotonic());
  if (!executed) {
    const bool only_reads = std::all_of(
        operation.parts.begin(), operation.parts.end(),
        [](const MicroOperation& part) { return part.function == MicroFunction::read; });
    return {only_reads ? Outcome::failed("timeout") : Outcome::in_doubt("timeout")};
  }
  Outcome outcome = Outcome::failed(why(executed->status));
  outcome.served_by = machine_.world().node(transaction->coordinator).name() + ", coordinator";
  outcome.is_refusal = executed->status == ExecutionStatus::overdrawn;
  if (executed->status != ExecutionStatus::committed) {
    return {std::move(outcome), executed->status != ExecutionStatus::overdrawn};
  }
  outcome.type = OutcomeType::ok;
  outcome.parts = executed->read_results;
  return {std::move(outcome)};
}

// Returns a new transaction id from the first coordinator that replies, or nullopt on timeout.
// Begin commits the client to nothing, so it is safe to retry.
std::optional<TransactionId> TransactionClient::begin(const std::string& through,
                                                      sim::Duration deadline) {
  const sim::Node* named = machine_.world().find(through);
  while (true) {
    const sim::Duration left = deadline - machine_.clock().monotonic();
    if (left <= sim::Duration::zero()) return std::nullopt;
    const sim::NodeId target = named != nullptr ? named->id() : options_.coordinators[target_];
    const auto begun = machine_.call(target, Begin{id_}, std::min(left, options_.rpc_timeout));
    if (begun) return begun;
    if (!client_.retries) return std::nullopt;
    target_ = (target_ + 1) % options_.coordinators.size();
  }
}

}  // namespace ordeal::protocols::two_phase_commit
