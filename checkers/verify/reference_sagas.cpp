#include <algorithm>
#include <string_view>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

// Checks one saga directly against the definitions. The operations that show an anomaly must be
// members, but any operation of the saga may excuse it.
struct ReferenceSaga {
  const History& history;
  const VerdictClaim& claim;
  const Members& members;
  const std::vector<OperationId>& ids;

  // Return true if some operation called `function`, or some such member, passes `test`.
  bool any(std::string_view function, const auto& test) const {
    return std::ranges::any_of(ids, [&](OperationId id) {
      return is_called(history, history.operation(id), function) && test(history.operation(id));
    });
  }
  bool any_member(std::string_view function, const auto& test) const {
    return any(function, [&](const Operation& operation) {
      return members[static_cast<std::size_t>(&operation - history.operations().data())] &&
             test(operation);
    });
  }

  bool ended_as(std::string_view result) const {
    return any_member("end", [&](const Operation& end) {
      return end.is_ok() && history.values().text_of(end.input) == result;
    });
  }
  bool may_have_run(Value step, EventNumber before = kNever) const {
    return any("step", [&](const Operation& run) {
      return run.input == step && may_have_happened(run, claim) && run.invoke_event < before;
    });
  }
  bool may_be_undone(Value step) const {
    return any("compensate", [&](const Operation& undo) {
      return undo.input == step && may_have_happened(undo, claim) &&
             (!undo.is_ok() || !history.has_real_time() || may_have_run(step, undo.complete_event));
    });
  }

  bool breaks_completion() const {
    const bool has_begin = any("begin", [](const Operation&) { return true; });
    const auto is_missing = [&](Value step) { return !may_have_run(step); };
    const auto names_missing = [&](const Operation& call) { return is_missing(call.input); };
    const auto lists_missing = [&](const Operation& begin) {
      return std::ranges::any_of(elements_in(history, begin.input), is_missing);
    };
    const auto undoes_required = [&](const Operation& undo) {
      return undo.is_ok() && (!has_begin || any("begin", [&](const Operation& begin) {
               return std::ranges::count(elements_in(history, begin.input), undo.input) != 0;
             }));
    };
    return any_member("compensate", undoes_required) || any_member("begin", lists_missing) ||
           (!has_begin &&
            (any_member("step", names_missing) || any_member("compensate", names_missing)));
  }
  bool breaks_rollback() const {
    return any_member(
        "step", [&](const Operation& run) { return run.is_ok() && !may_be_undone(run.input); });
  }
  bool repeats(std::string_view function) const {
    const auto has_id = [](const Operation& call) { return call.is_ok() && !call.output.is_nil(); };
    return any_member(function, [&](const Operation& first) {
      return has_id(first) && any_member(function, [&](const Operation& second) {
               return has_id(second) && second.input == first.input &&
                      second.output != first.output;
             });
    });
  }

  bool is_violated() const {
    const bool is_completed = ended_as("completed");
    const bool is_compensated = ended_as("compensated");
    return (is_completed && (is_compensated || breaks_completion())) ||
           (is_compensated && breaks_rollback()) || repeats("step") || repeats("compensate");
  }
};

}  // namespace

bool has_saga_violation(const History& history, const VerdictClaim& claim, const Members& members) {
  return std::ranges::any_of(history.by_key(), [&](const std::vector<OperationId>& ids) {
    return ReferenceSaga{history, claim, members, ids}.is_violated();
  });
}

}  // namespace ordeal::checkers
