#include "protocols/systems/spanner/properties.hpp"

#include <algorithm>

#include "protocols/systems/spanner/shard.hpp"

namespace ordeal::protocols::spanner {
namespace {

std::string name(const TransactionId& transaction) {
  return "transaction " + std::to_string(transaction.session) + "." +
         std::to_string(transaction.number);
}

}  // namespace

SpannerProperties::SpannerProperties(sim::World& world, const Options& options)
    : WorldProperties(world),
      options_(options),
      external_consistency_(declare("external-consistency", PropertyKind::always)),
      all_or_nothing_(declare("all-or-nothing", PropertyKind::always)),
      snapshot_reads_are_stable_(declare("snapshot-reads-are-stable", PropertyKind::always)),
      in_doubt_resolved_(declare("in-doubt-resolved", PropertyKind::eventually)),
      multi_node_commit_(declare("multi-node-commit", PropertyKind::sometimes)),
      learned_by_inquiry_(declare("learned-by-inquiry", PropertyKind::sometimes)) {
  world.watch<CommitStarted>([this](const CommitStarted& event, sim::Node&) {
    announced_at_start_.try_emplace(event.transaction, max_announced_);
  });
  world.watch<Decided>([this](const Decided& event, sim::Node&) { on_decided(event); });
  world.watch<OutcomeApplied>(
      [this](const OutcomeApplied& event, sim::Node& node) { on_outcome_applied(event, node); });
  world.watch<SnapshotRead>([this](const SnapshotRead& event, sim::Node&) {
    Timestamp& read_timestamp = max_read_timestamp_[event.key];
    read_timestamp = std::max(read_timestamp, event.read_timestamp);
  });
}

// Checks external consistency (Corbett et al. 2012, section 4.1.2). Skipped for hybrid logical
// clocks, which do not guarantee it.
void SpannerProperties::on_decided(const Decided& event) {
  if (event.outcome.status != Status::committed) return;
  const Timestamp before = announced_at_start_[event.transaction];
  announced_at_start_.erase(event.transaction);
  max_announced_ = std::max(max_announced_, event.outcome.timestamp);
  if (options_.uncertainty == sim::Duration::zero()) return;
  expect(external_consistency_, event.outcome.timestamp > before, [&] {
    return name(event.transaction) + " has a timestamp " +
           std::to_string(before - event.outcome.timestamp) +
           " ns below that of a transaction that finished before its commit request";
  });
}

void SpannerProperties::on_outcome_applied(const OutcomeApplied& event, const sim::Node& node) {
  const Status status =
      statuses_.try_emplace(event.transaction, event.outcome.status).first->second;
  expect(all_or_nothing_, status == event.outcome.status, [&] {
    return node.name() + (status == Status::committed ? " has aborted " : " has committed ") +
           name(event.transaction) + ", and another node has not";
  });
  if (event.source == OutcomeSource::inquiry) held(learned_by_inquiry_);
  if (event.outcome.status != Status::committed) return;
  if (event.source != OutcomeSource::own_decision) held(multi_node_commit_);
  // A node that lost the outcome in a crash applies it again. Check only the first time.
  if (!applied_.emplace(node.id(), event.transaction).second) return;
  for (const std::string& key : event.written) {
    const Timestamp read_timestamp = max_read_timestamp_[key];
    expect(snapshot_reads_are_stable_, event.outcome.timestamp > read_timestamp, [&] {
      return name(event.transaction) + " commits a change of " + key + " at " +
             std::to_string(event.outcome.timestamp) + " ns, but a read missed it at " +
             std::to_string(read_timestamp) + " ns";
    });
  }
}

// Checks liveness, but only if the run continued for at least `kCatchUpTimeout` after faults were
// healed.
void SpannerProperties::finish() {
  if (world_.now() - healed_at_ < kCatchUpTimeout) return;
  for (const sim::NodeId id : options_.nodes) {
    const auto* shard = world_.node(id).program<Shard>();
    if (shard == nullptr) continue;
    expect(in_doubt_resolved_, shard->prepared_count() == 0, [&] {
      return world_.node(id).name() + " is still in doubt about " +
             std::to_string(shard->prepared_count()) + " transactions";
    });
  }
}

}  // namespace ordeal::protocols::spanner
