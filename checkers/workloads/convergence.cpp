// Checks eventual convergence: all reads of a key that began after its last update must agree.

#include <iterator>
#include <optional>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool is_no_transaction(const History& /*history*/, const Operation& operation) {
  return operation.function != Function::txn;
}

class ConvergenceCheck : WorkloadCheck {
 public:
  ConvergenceCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"convergence",
                       "final reads",
                       &is_no_transaction,
                       "this model has reads of keys and updates of them",
                       {kDiverged},
                       "the final reads cannot be identified"}) {}

  Report run() {
    if (!history_.operations().empty() && !has_any(history_, Function::read)) {
      refuse("this model compares reads of keys, and the history has none");
    }
    check_each_key([&](const Ids& ids) { check_reads(ids, updates_of(ids)); });
    report_.evidence = {{"keys compared", compared_}};
    if (doubtful_ == 0)
      return finish(compared_ == 0 ? "no key was read twice after its last update" : "");
    return finish(count_text(doubtful_, "key") +
                  " read differently in the end, but an indeterminate update may lie between");
  }

 private:
  struct Updates {
    EventNumber end = 0;          // latest completion (invocation, if pending)
    std::vector<Value> in_doubt;  // inputs of the indeterminate updates
    bool may_do_anything = false;
  };

  // Summarizes the updates of one key. A write, add or append affects reads only by making its
  // input visible, unless it adds to a number.
  Updates updates_of(const Ids& ids) const {
    const bool is_number = std::ranges::any_of(ids, [&](OperationId id) {
      const Operation& read = operation(id);
      return read.function == Function::read && read.is_ok() && read.output.is_integer();
    });
    Updates updates;
    for (const OperationId id : ids) {
      const Operation& update = operation(id);
      const Function function = update.function;
      if (function == Function::read) continue;
      updates.end =
          std::max(updates.end, update.is_pending() ? update.invoke_event : update.complete_event);
      if (!update.is_info()) continue;
      updates.in_doubt.push_back(update.input);
      const bool writes = function == Function::write || function == Function::cas;
      const bool adds = function == Function::add || function == Function::append;
      updates.may_do_anything |= !writes && (!adds || is_number);
    }
    return updates;
  }

  void check_reads(const Ids& ids, const Updates& updates) {
    std::optional<OperationId> first;
    bool is_compared = false;
    bool is_doubtful = false;
    for (const OperationId id : ids) {
      const Operation& read = operation(id);
      if (read.function != Function::read || !has_learned(read)) continue;
      if (read.invoke_event < updates.end || (marks_final_reads_ && !read.is_final)) continue;
      if (!first) first = id;
      is_compared = *first != id;
      const auto odd = difference(operation(*first).output, read.output);
      if (odd.empty()) continue;
      if (updates.may_do_anything ||
          std::ranges::find_first_of(odd, updates.in_doubt) != odd.end()) {
        is_doubtful = true;
        continue;
      }
      found(kDiverged, {id, *first},
            {"The last update of the key was over before both reads began.", returned(*first),
             returned(id)});
    }
    compared_ += is_compared;
    doubtful_ += is_doubtful;
    Verdict& verdict = report_.keys.back().verdict;
    if (is_doubtful || !is_compared) verdict = worse(verdict, Verdict::unknown);
  }

  // Returns the symmetric difference of the elements of `a` and `b`. A value that is not a list
  // counts as a single element.
  std::vector<Value> difference(Value a, Value b) const {
    const auto sorted = [&](Value value) {
      if (!value.is_list()) return std::vector{value};
      std::vector<Value> all(items(value).begin(), items(value).end());
      std::sort(all.begin(), all.end());
      return all;
    };
    std::vector<Value> odd;
    if (a != b)
      std::ranges::set_symmetric_difference(sorted(a), sorted(b), std::back_inserter(odd));
    return odd;
  }

  Sentence returned(OperationId read) const {
    return opening(read) + " returned " + history_.value_text(operation(read).output) + '.';
  }

  const bool marks_final_reads_ = std::ranges::any_of(history_.operations(), &Operation::is_final);
  std::uint64_t compared_ = 0;  // number of keys
  std::uint64_t doubtful_ = 0;
};

}  // namespace

Report check_convergence(const History& history, const CheckOptions& options) {
  return ConvergenceCheck(history, options).run();
}

bool fits_convergence(const History& history) {
  return has_only(history, &is_no_transaction) && has_any(history, Function::read) &&
         history.has_real_time();
}

}  // namespace ordeal::checkers
