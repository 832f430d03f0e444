#include "protocols/calvin/properties.hpp"

#include <algorithm>

#include "protocols/calvin/scheduler.hpp"
#include "protocols/calvin/sequencer.hpp"

namespace ordeal::protocols::calvin {

CalvinProperties::CalvinProperties(sim::World& world, const Options& options)
    : WatchingProperties(world),
      options_(options),
      one_order_(declare("one-order", PropertyKind::always)),
      one_place_(declare("one-place", PropertyKind::always)),
      all_or_nothing_(declare("all-or-nothing", PropertyKind::always)),
      changes_follow_the_log_(declare("changes-follow-the-log", PropertyKind::always)),
      all_catch_up_(declare("everybody-catches-up", PropertyKind::eventually)),
      overtaken_(declare("overtaken", PropertyKind::sometimes)),
      aborted_by_all_(declare("aborted-by-all", PropertyKind::sometimes)),
      log_was_replayed_(declare("log-was-replayed", PropertyKind::sometimes)) {
  world.watch<Placed>([this](const Placed& fact, sim::Node& node) {
    const auto done = done_.find(fact.index);
    const bool is_free = done == done_.end() || (done->second.session == fact.session &&
                                                 done->second.serial == fact.serial);
    expect(one_order_, is_free, [&] {
      return node.name() + " assigns position " + std::to_string(fact.index) +
             " of the log to a transaction, but another transaction was executed there";
    });
  });
  world.watch<Finished>([this](const Finished& fact, sim::Node& node) { on_finished(fact, node); });
  world.watch<Replays>([this](const Replays&, sim::Node& node) {
    if (last_finished_[node.id()] > 0) held(log_was_replayed_);
    last_finished_[node.id()] = 0;
    std::erase_if(last_changes_, [&](const auto& last) { return last.first.first == node.id(); });
  });
}

void CalvinProperties::on_finished(const Finished& fact, const sim::Node& node) {
  const std::string place = "position " + std::to_string(fact.index);
  const auto [found, is_first] =
      done_.try_emplace(fact.index, Done{fact.session, fact.serial, fact.is_committed});
  const Done& done = found->second;
  expect(one_order_, done.session == fact.session && done.serial == fact.serial, [&] {
    return node.name() + " has another transaction at " + place +
           " of the log than the first node " + "to execute it";
  });
  expect(all_or_nothing_, done.is_committed == fact.is_committed, [&] {
    return node.name() + (fact.is_committed ? " has committed" : " has not committed") +
           " its part of the transaction at " + place + ", and another node " +
           (fact.is_committed ? "has not" : "has");
  });
  const Index first = places_.try_emplace({fact.session, fact.serial}, fact.index).first->second;
  expect(one_place_, first == fact.index, [&] {
    return "the transaction at " + place + " is also at position " + std::to_string(first);
  });
  for (const std::string& key : fact.keys) {
    Index& last = last_changes_[{node.id(), key}];
    expect(changes_follow_the_log_, fact.index > last, [&, last] {
      return node.name() + " has changed " + key + " for " + place + " of the log after position " +
             std::to_string(last);
    });
    last = fact.index;
  }
  Index& last = last_finished_[node.id()];
  if (fact.index < last) held(overtaken_);
  last = std::max(last, fact.index);
  if (!fact.is_committed && !is_first) held(aborted_by_all_);
}

void CalvinProperties::before_healing() {
  healed_at_ = world_.now();
  const auto* sequencer = world_.node(options_.sequencer).program<Sequencer>();
  if (sequencer != nullptr) durable_when_healed_ = sequencer->durable();
}

// Checks liveness, but only if the run continued for at least `kCatchUp` after faults were healed.
void CalvinProperties::finish() {
  if (world_.now() - healed_at_ < kCatchUp) return;
  for (const sim::NodeId id : options_.schedulers) {
    const auto* scheduler = world_.node(id).program<Scheduler>();
    if (scheduler == nullptr) continue;
    expect(all_catch_up_, scheduler->finished() >= durable_when_healed_, [&] {
      return world_.node(id).name() + " has executed the log up to position " +
             std::to_string(scheduler->finished()) + ", but it reached position " +
             std::to_string(durable_when_healed_) + " before the faults were healed";
    });
  }
}

}  // namespace ordeal::protocols::calvin
