#include "protocols/patterns/saga/properties.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace ordeal::protocols::saga {
namespace {

// The run is extended until no saga has made progress for this many retries. At the highest rate of
// rejections, a step after the pivot fails that often with a probability of 2^-40.
constexpr std::int64_t kRetriesWithoutProgress = 40;

}  // namespace

SagaProperties::SagaProperties(sim::World& world, const Options& options)
    : WorldProperties(world), options_(options), services_(options.last_step() + 1) {
  if (options_.checks_isolation) {
    no_dirty_read_ = declare("no-dirty-read", PropertyKind::always);
    no_false_rejection_ = declare("no-false-rejection", PropertyKind::always);
  }
  watch<Committed>([this](const Committed& record, sim::Node& service) {
    on_commit(record, options_.step_of(service.id()));
  });
  watch(&SagaProperties::on_end);
  watch<TotalRead>([this](const TotalRead& event, sim::Node& service) {
    Row& row = services_[options_.step_of(service.id())].rows[event.key];
    ++row.reads;
    row.last_read = event.total;
  });
}

SagaProperties::Saga& SagaProperties::saga_named(const std::string& id) {
  const auto [entry, is_new] = sagas_.try_emplace(id);
  if (is_new) {
    entry->second.steps.resize(options_.last_step() + 1);
    ++unfinished_;
  }
  return entry->second;
}

void SagaProperties::on_commit(const Committed& record, Step step) {
  ServiceRecord& service = services_[step];
  if (std::exchange(service.last_index, record.index) == record.index) return;  // after a restart
  last_progress_ = world_.now();
  const Order& order = record.order;
  Saga& saga = saga_named(order.id);
  Row& row = service.rows[order.key];
  if (record.action == Action::apply) on_apply(order, step, saga, row);
  if (record.action == Action::compensate) on_compensate(order, step, saga, row);
  if (record.action == Action::cancel) held(cancelled_);
  if (record.action == Action::reject) {
    saga.steps[step].state = StepState::rejected;
    const auto missing = record.total + order.amount - static_cast<std::int64_t>(options_.stock);
    if (step == 1 && missing > 0) row.shortages.push_back({order.id, missing});
  }
  saga.steps[step].is_locked = record.is_locked;
  expect(no_lost_update_, record.total == row.sum, [&] {
    return order.id + " left the total of " + order.key + " at " + name_of(step) + " as " +
           std::to_string(record.total) + ", but the steps in effect add up to " +
           std::to_string(row.sum);
  });
  if (saga.result) check_result(order.id, saga);
}

void SagaProperties::on_apply(const Order& order, Step step, Saga& saga, Row& row) {
  const StepState before = saga.steps[step].state;
  expect(once_, before == StepState::not_applied, [&] {
    return name_of(step) + " applied " + order.id + " again, after " + steps_text(saga);
  });
  bool are_earlier_done = true;
  for (Step earlier = 1; earlier < step; ++earlier) are_earlier_done &= is_done(saga, earlier);
  expect(in_order_, are_earlier_done,
         [&] { return name_of(step) + " applied " + order.id + " after " + steps_text(saga); });
  saga.steps[step] = {StepState::applied, row.reads, row.shortages.size()};
  row.sum += order.amount;
}

void SagaProperties::on_compensate(const Order& order, Step step, Saga& saga, Row& row) {
  held(compensated_);
  const auto describe = [&] {
    return name_of(step) + " compensated " + order.id + " after " + steps_text(saga);
  };
  expect(once_, saga.steps[step].state == StepState::applied, describe);
  bool is_later_applied = false;
  for (Step later = step + 1; later <= options_.last_step(); ++later) {
    is_later_applied |= saga.steps[later].state == StepState::applied;
  }
  expect(in_order_, !is_later_applied, describe);
  if (options_.checks_isolation) check_isolation(order, step, saga.steps[step], row);
  saga.steps[step].state = StepState::compensated;
  row.sum -= order.amount;
}

// Checks the reads and rejections between a step and its compensation.
void SagaProperties::check_isolation(const Order& order, Step step, const StepRecord& undone,
                                     Row& row) {
  expect(no_dirty_read_, row.reads == undone.reads_before, [&] {
    return "a read of " + order.key + " at " + name_of(step) + " returned " +
           std::to_string(row.last_read) + ", which included " + std::to_string(order.amount) +
           " from " + order.id + "; that step has now been compensated";
  });
  const Shortage* needless = nullptr;
  for (std::size_t i = undone.shortages_before; i < row.shortages.size(); ++i) {
    Shortage& shortage = row.shortages[i];
    shortage.missing -= order.amount;
    if (shortage.missing <= 0) needless = &shortage;
  }
  expect(no_false_rejection_, needless == nullptr, [&] {
    return name_of(step) + " rejected " + needless->saga + " because " + order.key +
           " was sold out, but " + order.id + " has now returned the stock";
  });
}

void SagaProperties::on_end(const Ended& event) {
  last_progress_ = world_.now();
  Saga& saga = saga_named(event.saga);
  if (!saga.result) --unfinished_;
  saga.result = event.result;
  if (event.result == Result::completed) held(completed_);
  check_result(event.saga, saga);
  const auto locked = std::ranges::find_if(saga.steps, &StepRecord::is_locked);
  expect(released_, locked == saga.steps.end(), [&] {
    return event.saga + " ended, but still holds its semantic lock at " +
           name_of(static_cast<Step>(locked - saga.steps.begin()));
  });
}

// REQUIRES: the saga has a result.
void SagaProperties::check_result(const std::string& id, const Saga& saga) {
  const bool is_completed = saga.result == Result::completed;
  bool holds = true;
  for (Step step = 1; step <= options_.last_step(); ++step) {
    holds &= is_completed ? is_done(saga, step) : saga.steps[step].state != StepState::applied;
  }
  expect(atomic_, holds, [&] {
    return id + " ended as " + (is_completed ? "completed" : "compensated") + ", but has " +
           steps_text(saga);
  });
}

bool SagaProperties::is_done(const Saga& saga, Step step) const {
  const StepState state = saga.steps[step].state;
  return state == StepState::applied ||
         (state == StepState::rejected && step == options_.optional_step);
}

std::string SagaProperties::name_of(Step step) const {
  return world_.node(options_.service_of(step)).name();
}

// Returns, for example, "[stock: applied, payment: rejected]".
std::string SagaProperties::steps_text(const Saga& saga) const {
  constexpr std::array kStates = {"not applied", "rejected", "applied", "compensated"};
  std::string text;
  for (Step step = 1; step <= options_.last_step(); ++step) {
    text += (step == 1 ? "[" : ", ") + name_of(step) + ": " +
            kStates[static_cast<std::size_t>(saga.steps[step].state)];
  }
  return text + ']';
}

sim::Duration SagaProperties::extend_run() {
  if (!std::exchange(is_healed_, true)) last_progress_ = world_.now();
  const sim::Duration retry = options_.request_timeout + options_.retry_delay;
  const bool is_stuck = world_.now() - last_progress_ >= kRetriesWithoutProgress * retry;
  return unfinished_ == 0 || is_stuck ? sim::Duration::zero() : retry;
}

void SagaProperties::check_liveness() {
  expect_eventually(ends_, unfinished_ == 0, is_healed_, [&] {
    const auto stuck =
        std::ranges::find_if(sagas_, [](const auto& entry) { return !entry.second.result; });
    return stuck->first + " is stuck with " + steps_text(stuck->second);
  });
}

}  // namespace ordeal::protocols::saga
