// Checks an eventually consistent set with removal, one element at a time.
// Source: Burckhardt et al., "Replicated Data Types: Specification, Verification, Optimality",
// 2014; docs/reference/service_checkers.md has the definitions.
//
// The result of a read depends on which updates each operation saw, and a history does not record
// that. The checker uses only bounds on this visibility:
// - An operation may see an update only if that update was invoked before it completed.
// - It must see its process's earlier updates, and all that its process saw before.
// - A final read must see all updates that completed before it began.
// - A read that returns an element must see its add, if only one add can explain the result.

#include <map>
#include <optional>
#include <utility>

#include "checkers/models/set.hpp"
#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool is_replicated_set_operation(const History&, const Operation& operation) {
  if (operation.function == Function::read)
    return !operation.input.is_nil() || operation.output.is_list() || operation.output.is_nil();
  return (operation.function == Function::add || operation.function == Function::remove) &&
         !operation.input.is_nil();
}

class ReplicatedSetCheck : WorkloadCheck {
 public:
  ReplicatedSetCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(
            history, options,
            {"replicated-set",
             "elements",
             &is_replicated_set_operation,
             "a replicated set has add and remove of an element, and read",
             {kSetUnexpectedElement, kSetFailedElement, kSetAddLost, kSetRemoveLost, kDiverged},
             "it is not known which updates an operation may have seen"}),
        listed_(history.operations().size()) {}

  Report run() {
    choose_model("add-wins", {"add-wins", "remove-wins"});
    add_wins_ = report_.model == "add-wins";
    check_each_key([&](const Ids& ids) { check_elements(ids); });
    report_.switches = add_switches_of(options_.semantics);
    const bool has_final_read = std::ranges::any_of(history_.operations(), &Operation::is_final);
    if (has_reads_ && !has_final_read) {
      report_.warnings.push_back(
          {std::string(kTooLittleEvidence),
           "no read is marked as final, so an update that is never replicated is not detected"});
    }
    note_necessary_conditions(
        "elements are checked separately, and a history does not show all that an update saw");
    return finish(has_reads_ ? "" : "no read succeeded");
  }

 private:
  // The reason that an add no longer counts: `by` is a remove or a read that missed the element,
  // and `seen_in` is the operation that shows that the process of `by` had seen the add.
  struct Cancellation {
    OperationId by;
    std::optional<OperationId> seen_in;
  };
  // The updates of one element that a process has certainly seen.
  struct View {
    std::map<OperationId, OperationId> live;        // by add: itself, or the read that returned it
    std::map<OperationId, OperationId> missed;      // likewise; cancelled by another process only
    std::map<OperationId, Cancellation> cancelled;  // by add
    std::optional<OperationId> last_remove;
  };
  struct Element {
    Value value;
    Ids operations;     // its updates that may have happened, and the reads of it alone
    Ids adds, removes;  // the updates among `operations`
    std::optional<OperationId> failed_add;
  };
  struct Visibility {
    std::map<ProcessId, View> views;
    std::map<OperationId, Cancellation> removed;  // by add: the first remove to cancel it
    std::optional<OperationId> settled_read;      // the first final read after all updates
  };

  // An update that reports no change (result 0) may have been discarded by its replica.
  bool is_certain(OperationId update) const {
    return operation(update).is_ok() && operation(update).output != Value::integer(0);
  }
  bool precedes(OperationId first, OperationId second) const {
    return operation(first).is_ok() &&
           operation(first).complete_event < operation(second).invoke_event;
  }
  // Returns the prefix of `updates` that was invoked before `read` completed.
  std::span<const OperationId> begun_before(const Ids& updates, OperationId read) const {
    return {updates.begin(), std::ranges::partition_point(updates, [&](OperationId update) {
              return operation(update).invoke_event < operation(read).complete_event;
            })};
  }
  bool returns(OperationId read, Value element) const {
    return operation(read).input.is_nil() ? std::ranges::binary_search(listed_[read], element)
                                          : Set::returned_true(operation(read));
  }

  void check_elements(const Ids& ids) {
    ElementTable<Element> elements;
    Ids full_reads;
    for (const OperationId id : ids) {
      const Operation& op = operation(id);
      if (op.function != Function::read) {
        note_update(id, elements.of(op.input));
      } else if (op.input.is_nil() && has_learned(op)) {
        full_reads.push_back(id);
        for (const Value value : items(op.output)) listed_[id].push_back(elements.of(value).value);
        std::ranges::sort(listed_[id]);
        has_reads_ = true;
      } else if (op.is_ok() && !op.output.is_nil()) {
        elements.of(op.input).operations.push_back(id);
        has_reads_ = true;
      }
    }
    for (const Element& element : elements.all) {
      Ids merged(full_reads.size() + element.operations.size());
      std::ranges::merge(full_reads, element.operations, merged.begin());
      Visibility visibility;
      for (const OperationId id : merged) visit(id, element, visibility);
    }
  }

  void note_update(OperationId id, Element& element) const {
    const bool adds = operation(id).function == Function::add;
    if (adds ? may_have_added(operation(id), options_.semantics)
             : may_have_happened(operation(id))) {
      element.operations.push_back(id);
      (adds ? element.adds : element.removes).push_back(id);
    } else if (adds) {
      element.failed_add = id;
    }
  }

  void visit(OperationId id, const Element& element, Visibility& visibility) {
    View& view = visibility.views[operation(id).process];
    if (operation(id).function == Function::read) {
      returns(id, element.value) ? check_present(id, element, visibility)
                                 : check_absent(id, element, view);
      if (operation(id).is_final) check_convergence(id, element, visibility);
    } else if (is_certain(id) && operation(id).function == Function::add) {
      view.live.emplace(id, id);
    } else if (is_certain(id)) {
      view.live.merge(view.missed);
      for (const auto& [add, seen_in] : std::exchange(view.live, {})) {
        view.cancelled[add] = {id, seen_in};
        Cancellation& first = visibility.removed.emplace(add, view.cancelled[add]).first->second;
        if (operation(id).complete_event < operation(first.by).complete_event)
          first = {id, seen_in};
      }
      view.last_remove = id;
    }
  }

  // Returns the last remove that `read` must see. With remove-wins, it cancels all earlier adds.
  std::optional<OperationId> last_seen_remove(OperationId read, const Element& element,
                                              const View& view) const {
    if (!operation(read).is_final) return view.last_remove;
    const auto last =
        std::find_if(element.removes.rbegin(), element.removes.rend(),
                     [&](OperationId id) { return is_certain(id) && precedes(id, read); });
    return last == element.removes.rend() ? std::nullopt : std::optional(*last);
  }

  void check_present(OperationId read, const Element& element, Visibility& visibility) {
    View& view = visibility.views[operation(read).process];
    const auto last_remove = add_wins_ ? std::nullopt : last_seen_remove(read, element, view);
    const auto cancellation_of = [&](OperationId add) -> std::optional<Cancellation> {
      if (const auto own = view.cancelled.find(add); own != view.cancelled.end())
        return own->second;
      const auto any = visibility.removed.find(add);
      if (operation(read).is_final && any != visibility.removed.end() &&
          precedes(any->second.by, read))
        return any->second;
      if (last_remove && precedes(add, *last_remove)) return Cancellation{*last_remove, {}};
      return std::nullopt;
    };
    const auto adds = begun_before(element.adds, read);
    if (adds.empty()) return report_never_added(read, element);
    Ids sources;
    for (auto add = adds.rbegin(); add != adds.rend() && sources.size() < 2; ++add) {
      if (!cancellation_of(*add)) sources.push_back(*add);
    }
    if (sources.size() == 1) view.live.emplace(sources.front(), read);
    if (!sources.empty()) return;
    found(kSetRemoveLost,
          [&] { return explain_lost_remove(read, element, adds, *cancellation_of(adds.back())); });
  }

  void check_absent(OperationId read, const Element& element, View& view) {
    const auto removes = begun_before(element.removes, read);
    const auto is_lost = [&](OperationId add, OperationId seen_in) {
      const bool may_be_cancelled = std::any_of(removes.rbegin(), removes.rend(), [&](auto remove) {
        return !precedes(remove, add) ||
               (!add_wins_ && operation(remove).process != operation(add).process);
      });
      if (!may_be_cancelled)
        found(kSetAddLost, [&] { return explain_lost_add(read, add, seen_in, removes); });
      return !may_be_cancelled;
    };
    for (const auto& [add, seen_in] : view.live) {
      if (is_lost(add, seen_in)) return;
    }
    for (std::size_t i = 0; operation(read).is_final && i < element.adds.size(); ++i) {
      const OperationId add = element.adds[i];
      if (is_certain(add) && precedes(add, read) && is_lost(add, add)) return;
    }
    // In some remove-wins sets, two adds together override two removes that neither overrides
    // alone.
    if (!add_wins_ && element.adds.size() > 1) return;
    for (const auto& [add, seen_in] : view.live) view.cancelled[add] = {read, seen_in};
    view.missed.merge(view.live);
  }

  void check_convergence(OperationId read, const Element& element, Visibility& visibility) {
    const auto is_seen = [&](OperationId update) { return precedes(update, read); };
    if (!std::ranges::all_of(element.adds, is_seen) ||
        !std::ranges::all_of(element.removes, is_seen))
      return;
    const OperationId first = *(visibility.settled_read = visibility.settled_read.value_or(read));
    if (returns(first, element.value) == returns(read, element.value)) return;
    Ids witness = {read, first};
    if (!element.adds.empty()) witness.push_back(element.adds.back());
    if (!element.removes.empty()) witness.push_back(element.removes.back());
    found(kDiverged, witness,
          {opening(first) + " and " + text(read) + " are final, and began after all updates of " +
               history_.value_text(element.value) + " had returned.",
           "Only one of them returned that element."});
  }

  void report_never_added(OperationId read, const Element& element) {
    const Sentence returned = opening(read) + " returned " + history_.value_text(element.value);
    if (!element.failed_add) {
      return found(kSetUnexpectedElement, {read},
                   {returned + '.', "No add of that element had begun."});
    }
    found(kSetFailedElement, {read, *element.failed_add},
          {text(*element.failed_add) + " failed.", returned + " all the same."});
  }

  Sentence sighting_text(OperationId add, OperationId seen_in) const {
    if (add == seen_in) return text(add) + " returned (" + completed(add) + ").";
    return opening(seen_in) + " (" + completed(seen_in) + ") saw " + text(add) +
           ": no other add explains its result.";
  }

  Occurrence explain_lost_add(OperationId read, OperationId add, OperationId seen_in,
                              std::span<const OperationId> removes) const {
    Occurrence occurrence{kSetAddLost, {read, add, seen_in}, {sighting_text(add, seen_in)}};
    if (removes.empty()) {
      occurrence.reasons.push_back("No remove of that element had begun.");
    } else {
      occurrence.operations.push_back(removes.back());
      occurrence.reasons.push_back(
          add_wins_ ? "Every remove had returned before that add began, so none can have seen it."
                    : "Every remove was an earlier operation of the process that added it.");
    }
    occurrence.reasons.push_back(opening(read) + must_see_text(read, seen_in) +
                                 "the add, but it missed " +
                                 history_.value_text(operation(add).input) + '.');
    return occurrence;
  }

  Occurrence explain_lost_remove(OperationId read, const Element& element,
                                 std::span<const OperationId> adds, Cancellation cause) const {
    const OperationId add = adds.back();
    Occurrence occurrence{kSetRemoveLost,
                          {read, add, cause.by, cause.seen_in.value_or(add)},
                          {sighting_text(add, cause.seen_in.value_or(add))}};
    const Sentence when = " (" + completed(cause.by) + ") ";
    occurrence.reasons.push_back(
        operation(cause.by).function == Function::read
            ? opening(cause.by) + when + "then missed the element, so a remove cancelled that add."
        : cause.seen_in
            ? text(cause.by) + when + "had seen that add, and cancelled it."
            : text(cause.by) + when + "began later, and wins even if it missed the add.");
    if (adds.size() > 1) {
      occurrence.reasons.push_back("The same holds for " +
                                   count_text(adds.size() - 1, "earlier add") + " of the element.");
    }
    occurrence.reasons.push_back(opening(read) + must_see_text(read, cause.by) +
                                 "the remove, but it returned " +
                                 history_.value_text(element.value) + '.');
    return occurrence;
  }

  std::string must_see_text(OperationId read, OperationId earlier) const {
    return operation(read).process == operation(earlier).process
               ? " is a later operation of the same process and must see "
               : " is final and must see ";
  }

  std::vector<std::vector<Value>> listed_;  // by read of the whole set: its elements, sorted
  bool add_wins_ = true;
  bool has_reads_ = false;
};

}  // namespace

Report check_replicated_set(const History& history, const CheckOptions& options) {
  return ReplicatedSetCheck(history, options).run();
}

bool fits_replicated_set(const History& history) {
  return has_only(history, &is_replicated_set_operation) && has_any(history, Function::remove) &&
         history.has_real_time();
}

}  // namespace ordeal::checkers
