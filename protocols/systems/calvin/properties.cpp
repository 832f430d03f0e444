#include "protocols/systems/calvin/properties.hpp"

#include <algorithm>

#include "protocols/systems/calvin/scheduler.hpp"
#include "protocols/systems/calvin/sequencer.hpp"

namespace ordeal::protocols::calvin {

CalvinProperties::CalvinProperties(sim::World& world, const Options& options)
    : WorldProperties(world),
      options_(options),
      same_log_everywhere_(declare("same-log-everywhere", PropertyKind::always)),
      one_position_per_transaction_(declare("one-position-per-transaction", PropertyKind::always)),
      all_or_nothing_(declare("all-or-nothing", PropertyKind::always)),
      writes_in_log_order_(declare("writes-in-log-order", PropertyKind::always)),
      schedulers_catch_up_(declare("schedulers-catch-up", PropertyKind::eventually)),
      finished_out_of_order_(declare("finished-out-of-order", PropertyKind::sometimes)),
      aborted_by_all_(declare("aborted-by-all", PropertyKind::sometimes)),
      log_was_replayed_(declare("log-was-replayed", PropertyKind::sometimes)) {
  world.watch<Sequenced>([this](const Sequenced& event, sim::Node& node) {
    const auto observed = outcomes_.find(event.index);
    const bool is_free =
        observed == outcomes_.end() ||
        (observed->second.session == event.session && observed->second.serial == event.serial);
    expect(same_log_everywhere_, is_free, [&] {
      return node.name() + " assigns position " + std::to_string(event.index) +
             " of the log to a transaction, but another transaction was executed there";
    });
  });
  world.watch<Finished>(
      [this](const Finished& event, sim::Node& node) { on_finished(event, node); });
  world.watch<ReplayStarted>([this](const ReplayStarted&, sim::Node& node) {
    if (last_finished_[node.id()] > 0) held(log_was_replayed_);
    last_finished_[node.id()] = 0;
    std::erase_if(last_changes_, [&](const auto& last) { return last.first.first == node.id(); });
  });
}

void CalvinProperties::on_finished(const Finished& event, const sim::Node& node) {
  const std::string position_text = "position " + std::to_string(event.index);
  const auto [found, is_first] = outcomes_.try_emplace(
      event.index, ObservedOutcome{event.session, event.serial, event.is_committed});
  const ObservedOutcome& observed = found->second;
  expect(same_log_everywhere_, observed.session == event.session && observed.serial == event.serial,
         [&] {
           return node.name() + " has another transaction at " + position_text +
                  " of the log than the first node " + "to execute it";
         });
  expect(all_or_nothing_, observed.is_committed == event.is_committed, [&] {
    return node.name() + (event.is_committed ? " has committed" : " has not committed") +
           " its part of the transaction at " + position_text + ", and another node " +
           (event.is_committed ? "has not" : "has");
  });
  const Index first =
      positions_.try_emplace({event.session, event.serial}, event.index).first->second;
  expect(one_position_per_transaction_, first == event.index, [&] {
    return "the transaction at " + position_text + " is also at position " + std::to_string(first);
  });
  for (const std::string& key : event.keys) {
    Index& last = last_changes_[{node.id(), key}];
    expect(writes_in_log_order_, event.index > last, [&, last] {
      return node.name() + " has changed " + key + " for " + position_text +
             " of the log after position " + std::to_string(last);
    });
    last = event.index;
  }
  Index& last = last_finished_[node.id()];
  if (event.index < last) held(finished_out_of_order_);
  last = std::max(last, event.index);
  if (!event.is_committed && !is_first) held(aborted_by_all_);
}

void CalvinProperties::before_healing() {
  healed_at_ = world_.now();
  const auto* sequencer = world_.node(options_.sequencer).program<Sequencer>();
  if (sequencer != nullptr) durable_when_healed_ = sequencer->durable();
}

// Checks liveness, but only if the run continued for at least `kCatchUpTimeout` after faults were
// healed.
void CalvinProperties::finish() {
  if (world_.now() - healed_at_ < kCatchUpTimeout) return;
  for (const sim::NodeId id : options_.schedulers) {
    const auto* scheduler = world_.node(id).program<Scheduler>();
    if (scheduler == nullptr) continue;
    expect(schedulers_catch_up_, scheduler->finished() >= durable_when_healed_, [&] {
      return world_.node(id).name() + " has executed the log up to position " +
             std::to_string(scheduler->finished()) + ", but it reached position " +
             std::to_string(durable_when_healed_) + " before the faults were healed";
    });
  }
}

}  // namespace ordeal::protocols::calvin
