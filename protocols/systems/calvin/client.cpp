#include "protocols/systems/calvin/client.hpp"

#include <algorithm>
#include <set>

#include "protocols/lib/call_with_retries.hpp"

namespace ordeal::protocols::calvin {

CalvinClient::CalvinClient(sim::Node& machine, int process, const ClientOptions& client,
                           const Options& options)
    : machine_(machine),
      client_(client),
      options_(options),
      session_(static_cast<std::uint64_t>(process) + 1) {}

Outcome CalvinClient::perform(const Operation& operation) {
  sim::require(operation.function == Function::transaction, "the nodes execute transactions");
  deadline_ = machine_.clock().monotonic() + client_.timeout;
  const bool only_reads = std::ranges::all_of(operation.parts, [](const MicroOperation& part) {
    return part.function == MicroFunction::read;
  });
  Outcome outcome = only_reads && options_.reads_bypass_log ? snapshot_read(operation.parts)
                                                            : execute(operation.parts);
  if (only_reads && outcome.type == OutcomeType::info) outcome.type = OutcomeType::fail;
  return outcome;
}

Outcome CalvinClient::execute(const std::vector<MicroOperation>& parts) {
  const auto ordered =
      call_with_retries(machine_, options_.sequencer, Submit{{session_, ++serial_, parts}},
                        deadline_, options_.rpc_timeout);
  if (!ordered) return Outcome::in_doubt("timeout");
  position_ = std::max(position_, ordered->index);
  Outcome outcome = Outcome::ok();
  outcome.parts.resize(parts.size());
  std::set<sim::NodeId> owners;
  for (const MicroOperation& part : parts) owners.insert(options_.owner_of(part.key));
  for (const sim::NodeId owner : owners) {
    const auto executed = call_with_retries(machine_, owner, Collect{ordered->index}, deadline_,
                                            2 * options_.rpc_timeout);
    if (!executed) return Outcome::in_doubt("timeout");
    // Possible only with the `order_without_sync` variant, in which a crashed sequencer can assign
    // the same position to a different transaction.
    if (executed->reads.size() != parts.size())
      return Outcome::in_doubt("the log position was reassigned");
    if (!executed->is_committed) return Outcome::refused("aborted: overdrawn");
    for (std::size_t i = 0; i < parts.size(); ++i) {
      if (options_.owner_of(parts[i].key) == owner) outcome.parts[i] = executed->reads[i];
    }
  }
  return outcome;
}

// Performs a snapshot read that bypasses the log. The owner of the first key picks the position up
// to which it has executed, and the remaining keys are read at that position. The snapshot is
// consistent and may be stale, but it is never older than a position this client has already
// observed.
Outcome CalvinClient::snapshot_read(const std::vector<MicroOperation>& parts) {
  Outcome outcome = Outcome::ok();
  Index position = options_.rules.monotonic_snapshots ? position_ : 0;
  bool is_first = true;
  for (const MicroOperation& part : parts) {
    const auto response = call_with_retries(machine_, options_.owner_of(part.key),
                                            ReadAt{position, is_first, part.key}, deadline_,
                                            2 * options_.rpc_timeout);
    if (!response) return Outcome::failed("timeout");
    position = response->position;
    is_first = false;
    outcome.parts.push_back(response->value);
  }
  position_ = position;
  return outcome;
}

}  // namespace ordeal::protocols::calvin
