#include <optional>

#include "checkers/workloads/workload_check.hpp"
#include "checkers/workloads/workloads.hpp"

namespace ordeal::checkers {
namespace {

bool is_saga_step(const History& history, const Operation& operation) {
  return has_function(history, operation, "step") || has_function(history, operation, "compensate");
}

bool is_saga_operation(const History& history, const Operation& operation) {
  const auto is_name = [](Value value) { return !value.is_nil() && !value.is_list(); };
  const Value input = operation.input;
  if (has_function(history, operation, "begin")) {
    return input.is_list() && std::ranges::all_of(list_items(history, input), is_name);
  }
  if (has_function(history, operation, "end")) {
    return is_string_equal(history, input, "completed") ||
           is_string_equal(history, input, "compensated");
  }
  return is_saga_step(history, operation) && is_name(input);
}

// The calls of one step, or of its compensation.
struct SagaCalls {
  std::optional<OperationId> first;    // the first that may have taken effect
  std::optional<OperationId> ok;       // the successful one that completed last
  std::optional<OperationId> with_id;  // the first that returned the id of its effect
  bool has_unknown = false;
};

struct SagaStep {
  Value value;                             // its name
  std::optional<OperationId> required_by;  // the operation that shows that the saga needs it
  SagaCalls runs;
  SagaCalls compensations;
};

class SagaCheck : public WorkloadCheck {
 public:
  SagaCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"saga",
                       "sagas",
                       &is_saga_operation,
                       "a saga has \"begin\" with a list of steps, \"step\" and \"compensate\" "
                       "with the name of a step, and \"end\" with completed or compensated",
                       {kSagaTwoResults, kSagaNotCompensated, kSagaLateStep, kSagaMissingStep,
                        kSagaUndoneStep, kSagaRepeatedEffect, kSagaCompensationOrder}}) {
    allow(kSagaCompensationOrder, true);  // Real orchestrators may compensate in parallel.
  }

  Report run() {
    check_each_key([&](const Ids& ids) { check_one_saga(ids); });
    report_.evidence = {{"sagas completed", completed_count_},
                        {"sagas compensated", compensated_count_}};
    if (history_.operations().empty()) return finish("no saga was recorded");
    if (undecided_count_ > 1) {
      first_doubt_ += "; " + count_text(undecided_count_, "saga") + " in all cannot be checked";
    }
    return finish(first_doubt_);
  }

 private:
  void check_one_saga(const Ids& ids) {
    std::optional<OperationId> completion;
    std::optional<OperationId> rollback;
    for (const OperationId id : ids) {
      const Operation& end = operation(id);
      if (!has_function(history_, end, "end") || !end.is_ok()) continue;
      (is_string_equal(history_, end.input, "completed") ? completion : rollback) = id;
    }
    completed_count_ += completion.has_value();
    compensated_count_ += rollback.has_value();
    if (completion && rollback) {
      found(kSagaTwoResults, {*completion, *rollback},
            {"The saga was reported as both completed and compensated."});
    }
    doubt_ = completion || rollback ? "" : "has not ended";
    const std::vector<SagaStep> steps = collect_steps(ids);
    for (const SagaStep& step : steps) {
      if (completion && step.required_by) check_completed(step, *completion);
      if (rollback && step.runs.first) check_compensated(step, *rollback);
    }
    check_order(steps);
    if (doubt_.empty()) return;
    KeyReport& key_report = report_.keys.back();
    if (key_report.verdict == Verdict::valid) key_report.verdict = Verdict::unknown;
    if (undecided_count_++ == 0) first_doubt_ = "saga " + key_report.key + ' ' + doubt_;
  }

  // Returns the steps in the order of their first mention. Without a `begin`, all are required.
  std::vector<SagaStep> collect_steps(const Ids& ids) {
    const auto is_begin = [&](OperationId id) {
      return has_function(history_, operation(id), "begin");
    };
    const bool has_begin = std::ranges::any_of(ids, is_begin);
    ElementTable<SagaStep> steps;
    for (const OperationId id : ids) {
      const Operation& call = operation(id);
      if (!is_saga_step(history_, call)) continue;
      SagaStep& step = steps.of(call.input);
      if (!has_begin && !step.required_by) step.required_by = id;
      add_call(id, has_function(history_, call, "step") ? step.runs : step.compensations);
    }
    for (const OperationId id : ids) {
      for (const Value name : items(operation(id).input)) steps.of(name).required_by = id;
    }
    return std::move(steps.all);
  }

  void add_call(OperationId id, SagaCalls& calls) {
    const Operation& call = operation(id);
    if (!may_have_happened(call)) return;
    if (!calls.first) calls.first = id;
    calls.has_unknown |= !call.is_ok();
    if (!call.is_ok()) return;
    if (!calls.ok || operation(*calls.ok).complete_event < call.complete_event) calls.ok = id;
    if (call.output.is_nil()) return;
    if (!calls.with_id) calls.with_id = id;
    const Value earlier = operation(*calls.with_id).output;
    if (call.output == earlier) return;
    found(kSagaRepeatedEffect, {id, *calls.with_id},
          {"One call returned the effect " + short_text(history_, earlier) + ", and another " +
           short_text(history_, call.output) + ". A retry must return the original effect."});
  }

  void check_completed(const SagaStep& step, OperationId end) {
    if (step.compensations.ok) {
      found(kSagaUndoneStep, {end, *step.compensations.ok},
            {"The saga was reported as completed.",
             "But " + step_text(step) + ", which it requires, was compensated."});
    } else if (!step.runs.first) {
      found(kSagaMissingStep, {end, *step.required_by},
            {"The saga was reported as completed.",
             "But " + step_text(step) + ", which it requires, never took effect."});
    } else if (!step.runs.ok) {
      doubt_ = "ended as completed, but " + step_text(step) + " may not have taken effect";
    } else if (step.compensations.has_unknown) {
      doubt_ = "ended as completed, but " + step_text(step) + " may have been compensated";
    }
  }

  // A successful call that follows the compensation is no anomaly if an earlier call may have taken
  // effect: an idempotent service repeats its original response.
  void check_compensated(const SagaStep& step, OperationId end) {
    const std::optional<OperationId> undo = step.compensations.ok;
    if (undo && !precedes(*undo, *step.runs.first)) return;
    if (!step.runs.ok || step.compensations.has_unknown) {
      doubt_ = "ended as compensated, but " + step_text(step) + " may still be in effect";
    } else if (undo) {
      found(kSagaLateStep, {*step.runs.ok, *undo, end},
            {"The compensation of " + step_text(step) +
                 " returned before the step was first "
                 "called, so it had nothing to undo.",
             "The step then took effect, but the saga was reported as compensated."});
    } else {
      found(kSagaNotCompensated, {end, *step.runs.ok},
            {"The saga was reported as compensated.",
             "But " + step_text(step) + " took effect, and no compensation of it did."});
    }
  }

  // Compares each compensated step with the previous one.
  void check_order(const std::vector<SagaStep>& steps) {
    const SagaStep* previous = nullptr;
    for (const SagaStep& step : steps) {
      if (!step.runs.ok || !step.compensations.ok) continue;
      if (previous != nullptr && precedes(*previous->runs.ok, *step.runs.first) &&
          precedes(*previous->compensations.ok, *step.compensations.first)) {
        found(kSagaCompensationOrder, {*previous->compensations.ok, *step.compensations.first},
              {"The compensation of " + step_text(*previous) + " preceded that of the later " +
               step_text(step) + '.'});
      }
      previous = &step;
    }
  }

  bool precedes(OperationId first, OperationId second) const {
    return history_.has_real_time() &&
           operation(first).complete_event < operation(second).invoke_event;
  }
  std::string step_text(const SagaStep& step) const {
    return "step " + short_text(history_, step.value);
  }

  std::uint64_t completed_count_ = 0;
  std::uint64_t compensated_count_ = 0;
  std::uint64_t undecided_count_ = 0;
  std::string doubt_;        // why the current saga cannot be checked, if it cannot
  std::string first_doubt_;  // the same for the first such saga, with its name
};

}  // namespace

Report check_saga(const History& history, const CheckOptions& options) {
  return SagaCheck(history, options).run();
}

bool fits_saga(const History& history) {
  return has_only(history, [](const History& all, const Operation& operation) {
    return is_saga_step(all, operation) || has_function(all, operation, "begin") ||
           has_function(all, operation, "end");
  });
}

}  // namespace ordeal::checkers
