#include "protocols/timestamps/properties.hpp"

#include <algorithm>

#include "protocols/timestamps/shard.hpp"

namespace ordeal::protocols::timestamps {
namespace {

std::string name(const TransactionId& transaction) {
  return "transaction " + std::to_string(transaction.session) + "." +
         std::to_string(transaction.number);
}

}  // namespace

TimestampProperties::TimestampProperties(sim::World& world, const Options& options)
    : WatchingProperties(world),
      options_(options),
      stamps_follow_the_time_(declare("stamps-follow-the-time", PropertyKind::always)),
      all_or_nothing_(declare("all-or-nothing", PropertyKind::always)),
      reads_bind_(declare("reads-bind", PropertyKind::always)),
      none_stays_in_doubt_(declare("nobody-stays-in-doubt", PropertyKind::eventually)),
      committed_over_many_(declare("committed-over-many", PropertyKind::sometimes)),
      learned_by_asking_(declare("learned-by-asking", PropertyKind::sometimes)) {
  world.watch<Asked>(
      [this](const Asked& fact, sim::Node&) { told_before_.try_emplace(fact.transaction, told_); });
  world.watch<Decided>([this](const Decided& fact, sim::Node&) { on_decided(fact); });
  world.watch<Concluded>(
      [this](const Concluded& fact, sim::Node& node) { on_concluded(fact, node); });
  world.watch<ReadBelow>([this](const ReadBelow& fact, sim::Node&) {
    Stamp& moment = read_below_[fact.key];
    moment = std::max(moment, fact.moment);
  });
}

// Checks external consistency (Corbett et al. 2012, section 4.1.2). Skipped for hybrid logical
// clocks, which do not guarantee it.
void TimestampProperties::on_decided(const Decided& fact) {
  if (fact.outcome.fate != Fate::committed) return;
  const Stamp before = told_before_[fact.transaction];
  told_before_.erase(fact.transaction);
  told_ = std::max(told_, fact.outcome.stamp);
  if (options_.uncertainty == sim::Duration::zero()) return;
  expect(stamps_follow_the_time_, fact.outcome.stamp > before, [&] {
    return name(fact.transaction) + " has a timestamp " +
           std::to_string(before - fact.outcome.stamp) +
           " ns below that of a transaction that finished before it asked to commit";
  });
}

void TimestampProperties::on_concluded(const Concluded& fact, const sim::Node& node) {
  const Fate fate = fates_.try_emplace(fact.transaction, fact.outcome.fate).first->second;
  expect(all_or_nothing_, fate == fact.outcome.fate, [&] {
    return node.name() + (fate == Fate::committed ? " has aborted " : " has committed ") +
           name(fact.transaction) + ", and another node has not";
  });
  if (fact.by == By::asked) held(learned_by_asking_);
  if (fact.outcome.fate != Fate::committed) return;
  if (fact.by != By::itself) held(committed_over_many_);
  // A node that lost the outcome in a crash applies it again. Check only the first time.
  if (!concluded_.emplace(node.id(), fact.transaction).second) return;
  for (const std::string& key : fact.written) {
    const Stamp moment = read_below_[key];
    expect(reads_bind_, fact.outcome.stamp > moment, [&] {
      return name(fact.transaction) + " commits a change of " + key + " at " +
             std::to_string(fact.outcome.stamp) + " ns, but a read missed it at " +
             std::to_string(moment) + " ns";
    });
  }
}

// Checks liveness, but only if the run continued for at least `kCatchUp` after faults were healed.
void TimestampProperties::finish() {
  if (world_.now() - healed_at_ < kCatchUp) return;
  for (const sim::NodeId id : options_.nodes) {
    const auto* shard = world_.node(id).program<Shard>();
    if (shard == nullptr) continue;
    expect(none_stays_in_doubt_, shard->prepared_count() == 0, [&] {
      return world_.node(id).name() + " still does not know how " +
             std::to_string(shard->prepared_count()) + " transactions end";
    });
  }
}

}  // namespace ordeal::protocols::timestamps
