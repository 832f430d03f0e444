#include "protocols/systems/calvin/properties.hpp"

#include <algorithm>

#include "protocols/systems/calvin/scheduler.hpp"

namespace ordeal::protocols::calvin {

CalvinProperties::CalvinProperties(sim::World& world, const Options& options)
    : WorldProperties(world), schedulers_(options.schedulers), partitions_(options) {
  watch<EpochCommitted>([this](const EpochCommitted& event) {
    if (event.count > 1) held(batched_);
  });
  watch<Sequenced>([this](const Sequenced& event, sim::Node& node) {
    check_position(event.index, event.id, node);
    if (event.is_inherited) held(inherited_);
  });
  watch<Finished>([this](const Finished& event, sim::Node& node) {
    check_position(event.index, event.id, node);
    check_order(event, node);
    check_result(event, node);
    if (event.index <= backlog_end_) backlog_advanced_at_ = world_.now();
  });
  watch<ReplayStarted>([this](const ReplayStarted& event, sim::Node& node) {
    if (progress_[node.id()].finished >= event.from) held(replayed_);
    if (event.from > 1) held(restored_);
    progress_[node.id()] = {};
  });
}

void CalvinProperties::check_position(Index index, const rsm::RequestId& id,
                                      const sim::Node& node) {
  const Id key{id.session, id.serial};
  const auto text = [](const Id& of) {
    return "transaction " + std::to_string(of.second) + " of session " + std::to_string(of.first);
  };
  const First<Id>& first = log_.try_emplace(index, First<Id>{key, node.id()}).first->second;
  expect(same_log_, first.value == key, [&] {
    return node.name() + " has " + text(key) + " at position " + std::to_string(index) +
           ", where " + world_.node(first.node).name() + " had " + text(first.value);
  });
  const Index position = positions_.try_emplace(key, index).first->second;
  expect(one_position_, position == index, [&] {
    return node.name() + " has " + text(key) + " at position " + std::to_string(index) +
           ", but it is also at position " + std::to_string(position);
  });
}

void CalvinProperties::check_result(const Finished& event, const sim::Node& node) {
  const auto subject = [&] { return "the transaction at position " + std::to_string(event.index); };
  const auto verb = [](Decision decision) -> std::string {
    if (decision == Decision::committed) return " commits ";
    return decision == Decision::stale ? " restarts " : " aborts ";
  };
  const Decision decision = event.result.decision;
  const First<Decision>& first =
      decisions_.try_emplace(event.index, First<Decision>{decision, node.id()}).first->second;
  expect(all_or_nothing_, first.value == decision, [&] {
    return node.name() + verb(decision) + subject() + ", but " + world_.node(first.node).name() +
           verb(first.value) + "it";
  });
  if (decision != Decision::committed && first.node != node.id()) held(aborted_by_all_);
  if (decision == Decision::stale) held(stale_);

  const First<std::uint64_t> own{sim::hash_of(event), node.id()};
  const First<std::uint64_t>& earlier =
      result_hashes_.try_emplace({event.index, partitions_.of(node.id())}, own).first->second;
  expect(deterministic_, earlier.value == own.value, [&] {
    return node.name() + " executes " + subject() + " with other values than " +
           (earlier.node == node.id() ? "before its restart" : world_.node(earlier.node).name());
  });
}

void CalvinProperties::check_order(const Finished& event, const sim::Node& node) {
  Progress& progress = progress_[node.id()];
  for (const auto& write : event.writes) {
    const Index last = std::exchange(progress.written[write.first], event.index);
    expect(writes_in_order_, event.index > last, [&] {
      return node.name() + " has changed " + write.first + " for position " +
             std::to_string(event.index) + " of the log after position " + std::to_string(last);
    });
  }
  if (event.index < progress.finished) held(out_of_order_);
  progress.finished = std::max(progress.finished, event.index);
}

void CalvinProperties::before_healing() {
  healed_at_ = world_.now();
  if (!log_.empty()) backlog_end_ = log_.rbegin()->first;
}

// A scheduler that is down has no backlog.
Index CalvinProperties::finished_at(sim::NodeId scheduler) const {
  const auto* program = world_.node(scheduler).program<Scheduler>();
  return program != nullptr ? program->finished() : backlog_end_;
}

// Gives the schedulers more time while they are still working through a long backlog.
sim::Duration CalvinProperties::extend_run() {
  const bool is_checked = world_.now() - healed_at_ >= kCatchUpTimeout;
  const bool is_advancing = world_.now() - backlog_advanced_at_ < kCatchUpTimeout;
  const bool is_behind = std::ranges::any_of(
      schedulers_, [&](sim::NodeId scheduler) { return finished_at(scheduler) < backlog_end_; });
  return is_checked && is_advancing && is_behind ? kCatchUpTimeout : sim::Duration{};
}

void CalvinProperties::check_liveness() {
  const bool is_overdue = world_.now() - healed_at_ >= kCatchUpTimeout;
  for (const sim::NodeId id : schedulers_) {
    expect_eventually(catch_up_, finished_at(id) >= backlog_end_, is_overdue, [&] {
      return world_.node(id).name() + " has executed the log up to position " +
             std::to_string(finished_at(id)) + ", but it reached position " +
             std::to_string(backlog_end_) + " before the faults were healed";
    });
  }
}

}  // namespace ordeal::protocols::calvin
