#include "protocols/algorithms/isolation/client.hpp"

#include <algorithm>
#include <utility>

#include "sim/world.hpp"

namespace ordeal::protocols::isolation {
namespace {

// Converts an abort status to an outcome. Every abort is retryable except an overdrawn account.
AttemptResult refused(Status status) {
  switch (status) {
    case Status::overdrawn:
      return {Outcome::refused("aborted: overdrawn"), false};
    case Status::deadlock:
      return {Outcome::failed("aborted: deadlock"), true};
    case Status::conflict:
      return {Outcome::failed("aborted: conflict"), true};
    case Status::pivot:
      return {Outcome::failed("aborted: pivot"), true};
    case Status::done:
    case Status::waiting:
    case Status::unknown:
      break;
  }
  return {Outcome::failed("aborted: given up"), true};
}

}  // namespace

Outcome TransactionClient::perform(const Operation& operation) {
  sim::require(operation.function == Function::transaction, "the store executes transactions");
  // The history records all attempts as one transaction. If an aborted attempt can be read, a retry
  // would write the same values again, and their readers would seem to depend on a commit that
  // happened later. The abort must then be reported.
  ClientOptions options = client_;
  const bool has_dirty_reads = options_.isolation.view == ReadView::in_place &&
                               options_.isolation.read_rows == LockDuration::never;
  const auto is_read = [](const MicroOperation& part) {
    return part.function == MicroFunction::read;
  };
  if (has_dirty_reads && !std::ranges::all_of(operation.parts, is_read)) options.retries = false;
  return retry_transaction(machine_, options, options_.rpc_timeout, [&](sim::Duration deadline) {
    deadline_ = deadline;
    return attempt(operation.parts);
  });
}

AttemptResult TransactionClient::attempt(const std::vector<MicroOperation>& parts) {
  const std::optional<TransactionId> id = call_store(Begin{seen_});
  if (!id) return {Outcome::failed("timeout")};
  Outcome outcome = Outcome::ok();
  bool has_written = false;
  for (const MicroOperation& part : parts) {
    const auto response = run_statement(*id, outcome.parts.size() + 1, part);
    if (!response) {
      machine_.send(options_.store, Rollback{*id});
      return {Outcome::failed("timeout")};
    }
    seen_ = response->latest;
    if (response->status != Status::done) return refused(response->status);
    has_written = has_written || part.function != MicroFunction::read;
    outcome.parts.push_back(response->seen);
  }
  const auto response = call_store(Commit{*id});
  if (!response) return {has_written ? Outcome::in_doubt("timeout") : Outcome::failed("timeout")};
  seen_ = response->latest;
  if (response->status != Status::done) return refused(response->status);
  return {std::move(outcome)};
}

std::optional<Answer> TransactionClient::run_statement(const TransactionId& id, std::uint64_t step,
                                                       const MicroOperation& part) {
  while (true) {
    const auto response = part.function == MicroFunction::read
                              ? call_store(Read{id, step, part.key})
                              : call_store(Write{id, step, part});
    if (!response || response->status != Status::waiting) return response;
  }
}

}  // namespace ordeal::protocols::isolation
