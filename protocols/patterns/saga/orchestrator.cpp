#include "protocols/patterns/saga/orchestrator.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::saga {

Orchestrator::Orchestrator(sim::Node& node, const Options& options)
    : node_(node), options_(options) {
  log_.recover([&](Progress record) {
    Saga& saga = sagas_.try_emplace(record.order.id, node_).first->second;
    // Without a record of the next step, the saga appears to have no steps left.
    if (record.phase == Phase::executed) record.phase = Phase::completing;
    saga.progress = std::move(record);
  });
  for (auto& entry : sagas_) {
    Saga& saga = entry.second;
    if (saga.progress.phase == Phase::ended) {
      saga.result.set(saga.progress.result);
    } else {
      node_.spawn("saga", [this, &saga] { run(saga); });
    }
  }
}

SagaResult Orchestrator::on(const StartSaga& request, sim::NodeId) {
  const auto [entry, is_new] = sagas_.try_emplace(request.order.id, node_);
  Saga& saga = entry->second;
  if (is_new) {
    saga.progress.order = request.order;
    log_step(saga.progress);
    run(saga);
  }
  return {saga.result.get()};
}

// Compensations and releases are idempotent, so their progress is not logged: a restarted
// orchestrator repeats them. For the same reason, the last record needs no sync.
void Orchestrator::run(Saga& saga) {
  Progress& progress = saga.progress;
  while (progress.phase == Phase::executing) execute_step(progress);
  if (progress.phase == Phase::compensating) {
    for (Step step = progress.step; step != kNoStep; --step) {
      while (attempt(node_, options_, step, Compensate{progress.order}) != Status::ok) {
        if (!options_.rules.compensation_is_retried) break;
      }
      node_.reached("compensation_returned");
    }
  } else if (options_.has_semantic_lock) {
    for (Step step = options_.last_compensatable(); step != kNoStep; --step) {
      while (attempt(node_, options_, step, Complete{progress.order}) != Status::ok) continue;
    }
  }
  progress.phase = Phase::ended;
  append(progress);
  node_.emit(Ended{progress.order.id, progress.result});
  saga.result.set(progress.result);
}

// Runs the current step, and logs the next step or the decision that ends the saga.
void Orchestrator::execute_step(Progress& saga) {
  const Status status = call_step(saga);
  if (status == Status::rejected && saga.step == options_.optional_step) {
    saga.has_caught_failure = true;
  } else if (status != Status::ok) {
    saga.phase = Phase::compensating;
    saga.result = status == Status::rejected ? Result::rejected : Result::timed_out;
    saga.step = first_to_compensate(saga, status);
    return log_decision(saga);
  }
  if (saga.step == options_.last_step()) {
    saga.phase = Phase::completing;
    return log_decision(saga);
  }
  if (!options_.rules.result_names_successor) {
    log_step({saga.order, Phase::executed, saga.step});
  }
  ++saga.step;
  log_step(saga);
}

// Returns `unavailable` if all attempts failed; the step may then have run, or may still run. The
// pivot cannot be undone, so the orchestrator must learn its result however long that takes.
Status Orchestrator::call_step(const Progress& saga) {
  const bool is_unlimited =
      (saga.step == options_.pivot && options_.rules.pivot_is_retried) ||
      (options_.follows_pivot(saga.step) && options_.rules.steps_after_pivot_are_retried);
  for (std::uint64_t failures = 0; is_unlimited || failures < options_.attempts; ++failures) {
    const Status status = attempt(node_, options_, saga.step, Execute{saga.order});
    if (status != Status::unavailable) return status;
  }
  return Status::unavailable;
}

// Returns the step at which the rollback begins after the current step has failed, or kNoStep.
Step Orchestrator::first_to_compensate(const Progress& saga, Status failure) const {
  const Rules& rules = options_.rules;
  if (saga.has_caught_failure && !rules.rollback_passes_caught_failure) {
    return options_.optional_step;
  }
  const bool may_have_run = failure == Status::unavailable && rules.timed_out_step_is_compensated;
  return std::min(may_have_run ? saga.step : saga.step - 1, options_.last_compensatable());
}

// An orchestrator that forgot a call would resume at an earlier step. If that step then timed out,
// the rollback would miss the later one.
void Orchestrator::log_step(const Progress& saga) {
  append(saga);
  if (options_.rules.step_is_logged_first) log_.sync();
  node_.reached("step_logged");
}

// A timeout need not recur, so an orchestrator that forgot its decision could make the other one.
void Orchestrator::log_decision(const Progress& saga) {
  append(saga);
  if (options_.rules.decision_is_logged_first) log_.sync();
  node_.reached("decision_logged");
}

void Orchestrator::append(const Progress& saga) {
  log_.append(saga);
  node_.emit(saga);
}

}  // namespace ordeal::protocols::saga
