#include <map>
#include <set>
#include <utility>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

// Checks one element of an add-wins or remove-wins set, by comparing each read with all updates.
class ReferenceElement {
 public:
  ReferenceElement(const History& history, const VerdictClaim& claim, KeyId key, Value value)
      : history_(history), value_(value), add_wins_(claim.model == "add-wins") {
    for (const Operation& operation : history.operations()) {
      const bool reads_all = operation.function == Function::read && operation.input.is_nil();
      if (operation.key != key || (operation.input != value && !reads_all)) continue;
      const bool knows_nil = reads_all && claim.switches.nil_read == NilRead::value_was_nil;
      if (operation.function == Function::add && may_have_added(operation, claim.switches))
        adds_.push_back(&operation);
      if (operation.function == Function::remove && may_have_happened(operation, claim))
        removes_.push_back(&operation);
      if (operation.function == Function::read && operation.is_ok() &&
          (knows_nil || !operation.output.is_nil()))
        reads_.push_back(&operation);
    }
  }

  bool is_broken() {
    std::set<bool> settled;  // the results of the final reads that follow all updates
    for (const Operation* read : reads_) {
      if (finds(*read) ? !has_source(*read) : misses_add(*read)) return true;
      const auto is_over = [&](const Operation* update) { return ends_before(*update, *read); };
      if (read->is_final && std::ranges::all_of(adds_, is_over) &&
          std::ranges::all_of(removes_, is_over))
        settled.insert(finds(*read));
    }
    return settled.size() > 1;
  }

 private:
  using Operations = std::vector<const Operation*>;

  static bool ends_before(const Operation& a, const Operation& b) {
    return a.is_ok() && a.complete_event < b.invoke_event;
  }
  static bool must_see(const Operation& later, const Operation& update) {
    return ends_before(update, later) && update.output != Value::integer(0) &&
           (later.process == update.process ||
            (later.is_final && later.function == Function::read));
  }
  bool finds(const Operation& read) const {
    if (read.input.is_nil()) return std::ranges::count(elements_in(history_, read.output), value_);
    return read.output == Value::integer(1) ||
           (read.output == value_ && value_ != Value::integer(0));
  }
  // Returns true if the process of `later` made `add`, or read its element, before `later`.
  bool has_seen(const Operation& later, const Operation& add) const {
    const auto read = first_reads_.find({later.process, add.invoke_event});
    return (add.process == later.process && must_see(later, add)) ||
           (read != first_reads_.end() && read->second < later.invoke_event);
  }

  bool is_cancelled(const Operation& add, const Operation& read) const {
    const auto removes_it = [&](const Operation* remove) {
      return must_see(read, *remove) &&
             (has_seen(*remove, add) || (!add_wins_ && ends_before(add, *remove)));
    };
    const auto missed_it = [&](const Operation* earlier) {
      return earlier->process == read.process && ends_before(*earlier, read) &&
             has_seen(*earlier, add) && !finds(*earlier);
    };
    return std::ranges::any_of(removes_, removes_it) ||
           ((add_wins_ || adds_.size() == 1) && std::ranges::any_of(reads_, missed_it));
  }

  bool has_source(const Operation& read) {
    Operations sources;
    for (const Operation* add : adds_) {
      if (add->invoke_event < read.complete_event && !is_cancelled(*add, read))
        sources.push_back(add);
    }
    if (sources.size() == 1)
      first_reads_.emplace(std::pair(read.process, sources[0]->invoke_event), read.invoke_event);
    return !sources.empty();
  }

  bool misses_add(const Operation& read) const {
    return std::ranges::any_of(adds_, [&](const Operation* add) {
      const auto may_cancel = [&](const Operation* remove) {
        const bool is_overridden =
            ends_before(*remove, *add) && (add_wins_ || remove->process == add->process);
        return remove->invoke_event < read.complete_event && !is_overridden;
      };
      return (must_see(read, *add) || has_seen(read, *add)) &&
             std::ranges::none_of(removes_, may_cancel);
    });
  }

  const History& history_;
  Value value_;
  bool add_wins_;
  Operations adds_, removes_, reads_;
  // By process and invocation of an add: the invocation of the first read that certainly saw it.
  std::map<std::pair<ProcessId, EventNumber>, EventNumber> first_reads_;
};

}  // namespace

CheckOutcome reference_check_replicated_set(const History& history, const VerdictClaim& claim) {
  std::set<std::pair<KeyId, Value>> elements;
  for (const Operation& operation : history.operations()) {
    if (operation.function != Function::read || !operation.input.is_nil()) {
      elements.emplace(operation.key, operation.input);
      continue;
    }
    for (const Value value : elements_in(history, operation.output))
      elements.emplace(operation.key, value);
  }
  return violated_if(std::ranges::any_of(elements, [&](const auto& element) {
    return ReferenceElement(history, claim, element.first, element.second).is_broken();
  }));
}

}  // namespace ordeal::checkers
