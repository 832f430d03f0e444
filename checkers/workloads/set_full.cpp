// Checks grow-only sets. Makes one pass over the read results and then classifies each element.

#include <limits>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool is_set_operation(const History& /*history*/, const Operation& operation) {
  const bool reads_all =
      operation.function == Function::read && operation.input.is_nil() &&
      (!operation.is_ok() || operation.output.is_list() || operation.output.is_nil());
  return reads_all || (operation.function == Function::add && !operation.input.is_nil());
}

class SetCheck : WorkloadCheck {
 public:
  SetCheck(const History& history, const CheckOptions& options, bool is_full)
      : WorkloadCheck(history, options,
                      {is_full ? "set-full" : "set",
                       "elements",
                       &is_set_operation,
                       "a set has adds of an element, and reads that return all elements",
                       {kSetLostElement, kSetUnexpectedElement, kSetFailedElement,
                        kSetDuplicateElement, kDiverged, kSetStaleElement, kSetNeverRead},
                       "missed elements cannot be detected"}),
        is_full_(is_full) {}

  Report run() {
    report_.switches = add_switches_of(options_.semantics);
    if (is_full_) choose_model("eventual", {"eventual", "no-stale-reads"});
    allow(kSetStaleElement, report_.model != "no-stale-reads");
    allow(kSetNeverRead, true);
    if (options_.semantics.set_duplicates == Duplicates::allowed) {
      report_.switches.emplace_back("duplicates", "allowed");
      allow(kSetDuplicateElement, true);
    }
    const auto marked = std::ranges::find_if(history_.operations(), &Operation::is_final);
    if (marked != history_.operations().end()) first_final_ = marked->invoke_event;
    check_each_key([&](const Ids& ids) { reference_check_set(ids); });
    report_.evidence = {{"elements attempted", attempted_},
                        {"elements stable", stable_},
                        {"elements recovered", recovered_}};
    if (is_full_) report_.evidence.emplace_back("stale for at most ns", longest_stale_ns_);
    if (unread_ > 0) {
      return finish("the final state is unknown", "no final read succeeded for " +
                                                      count_text(unread_, "set") +
                                                      ", so a missing element may only be late");
    }
    if (disputed_ > 0) {
      return finish(
          "the last reads are concurrent and disagree about " + count_text(disputed_, "element"),
          "end the history with reads after the replicas have converged");
    }
    return finish(stable_ == 0 ? "no element was added and read" : "", "there is nothing to check");
  }

 private:
  using Reasons = std::vector<Sentence>;

  static constexpr OperationId kNoOperationId = std::numeric_limits<OperationId>::max();

  // The adds and reads that determine the status of one element of one set.
  struct Element {
    Value value;
    OperationId first_add = kNoOperationId;  // first add that may have taken effect
    OperationId known_add = kNoOperationId;  // earliest ok add to complete
    OperationId failed_add = kNoOperationId;
    OperationId first_seen = kNoOperationId;  // earliest read to complete that returned it
    OperationId last_seen = kNoOperationId;   // last read to begin that returned it
    OperationId missed_by = kNoOperationId;   // last read before `last_seen` that missed it
  };

  EventNumber end_of(OperationId id) const {
    return id == kNoOperationId ? kNever : operation(id).complete_event;
  }

  void reference_check_set(const Ids& ids) {
    ElementTable<Element> elements;
    Ids reads;
    for (const OperationId id : ids) {
      const Operation& op = operation(id);
      if (op.function == Function::add) {
        record_add(id, elements.of(op.input));
      } else if (has_learned(op)) {
        if (!is_full_ && !reads.empty() && !operation(reads.back()).is_final) reads.pop_back();
        reads.push_back(id);
      }
    }
    OperationId previous = kNoOperationId;
    for (const OperationId id : reads) {
      for (const Value value : items(operation(id).output))
        record_read(id, previous, elements.of(value));
      previous = id;
    }
    const bool is_last_final = is_final_state(ids, previous);
    // Under `no-stale-reads`, a missing element is a violation even if it appears later.
    may_appear_later_ = !is_last_final && report_.model != "no-stale-reads";
    bool is_undecided = false;
    for (const Element& element : elements.all) {
      evaluate(element, previous);
      is_undecided |= element.last_seen != previous && known_from(element) != kNoOperationId;
    }
    unread_ += !is_last_final && is_undecided;
    for (const OperationId id : ids) {
      const Operation& read = operation(id);
      if (read.function != Function::read || !has_learned(read) || id == previous) continue;
      const bool is_concurrent = read.complete_event > operation(previous).invoke_event;
      if (read.is_final || (first_final_ == kNever && is_concurrent))
        compare_with_last(id, previous, elements.all);
    }
  }

  // Returns false if `last`, the last successful read, only stands in for final reads that failed.
  // If no read is marked as final, `set` takes the last attempts for the final reads.
  bool is_final_state(const Ids& ids, OperationId last) const {
    if (last == kNoOperationId) return true;  // reported as SET006
    if (first_final_ != kNever) return operation(last).invoke_event >= first_final_;
    return is_full_ || std::ranges::none_of(ids, [&](OperationId id) {
             return operation(id).function == Function::read &&
                    operation(id).invoke_event > end_of(last);
           });
  }

  // Finds the elements that the last read returned and that read `id` misses, although it is final
  // too. If it is merely concurrent, the history does not show whether the replicas converged.
  void compare_with_last(OperationId id, OperationId last, const std::vector<Element>& elements) {
    const Operation& read = operation(id);
    std::vector<Value> seen(items(read.output).begin(), items(read.output).end());
    std::ranges::sort(seen);
    for (const Element& element : elements) {
      const OperationId proof = known_from(element);
      if (element.last_seen != last || element.first_add == kNoOperationId ||
          end_of(proof) > read.invoke_event || std::ranges::binary_search(seen, element.value))
        continue;
      disputed_ += !read.is_final;
      if (!read.is_final) continue;
      report(kDiverged, element, {id, proof, last}, [&] {
        return Reasons{known_text(element, proof),
                       opening(id) + " is final, began after that, and did not see the element.",
                       returned(last, element) + '.'};
      });
    }
  }

  // Returns the operation from whose completion on the element is known to be present, if any.
  OperationId known_from(const Element& element) const {
    return end_of(element.known_add) < end_of(element.first_seen) ? element.known_add
                                                                  : element.first_seen;
  }

  void record_add(OperationId id, Element& element) const {
    const bool may_be_in = may_have_added(operation(id), options_.semantics);
    OperationId& first = may_be_in ? element.first_add : element.failed_add;
    first = std::min(first, id);
    if (operation(id).is_ok() && end_of(id) < end_of(element.known_add)) element.known_add = id;
  }

  void record_read(OperationId id, OperationId previous, Element& element) {
    if (element.last_seen == id) {
      return report(kSetDuplicateElement, element, {id},
                    [&] { return Reasons{returned(id, element) + " more than once."}; });
    }
    if (element.last_seen != previous) element.missed_by = previous;
    element.last_seen = id;
    if (end_of(id) < end_of(element.first_seen)) element.first_seen = id;
  }

  void evaluate(const Element& element, OperationId last_read) {
    const OperationId seen = element.first_seen;
    if (element.first_add == kNoOperationId) {
      if (seen == kNoOperationId) return;
      const bool failed = element.failed_add != kNoOperationId;
      return found(
          failed ? kSetFailedElement : kSetUnexpectedElement,
          failed ? Ids{seen, element.failed_add} : Ids{seen},
          {returned(seen, element) + '.', failed ? "The only add of that element failed."
                                                 : "No operation tried to add that element."});
    }
    ++attempted_;
    if (seen != kNoOperationId && element.known_add == kNoOperationId) ++recovered_;
    if (end_of(seen) < operation(element.first_add).invoke_event) {
      return report(kSetUnexpectedElement, element, {seen}, [&] {
        return Reasons{returned(seen, element) + '.',
                       "It was over before the first add of that element began."};
      });
    }
    const OperationId proof = known_from(element);
    const OperationId miss = element.last_seen == last_read ? element.missed_by : last_read;
    if (miss != kNoOperationId && operation(miss).invoke_event > end_of(proof)) {
      if (miss != last_read || !may_appear_later_)
        report_miss(element, proof, miss, miss == last_read);
    } else if (seen != kNoOperationId) {
      ++stable_;
    } else if (proof != kNoOperationId) {
      report(kSetNeverRead, element, {proof},
             [&] { return Reasons{"No read that began after " + text(proof) + " was ok."}; });
    }
  }

  Sentence known_text(const Element& element, OperationId proof) const {
    const std::string shows = proof == element.known_add
                                  ? " was ok ("
                                  : " saw the element " + history_.value_text(element.value) + " (";
    return opening(proof) + shows + completed(proof) + ").";
  }

  void report_miss(const Element& element, OperationId proof, OperationId miss, bool is_lost) {
    const auto ending_with = [&](const Sentence& last) {
      return Reasons{
          known_text(element, proof),
          opening(miss) + " began after that (" + invoked(miss) + ") and did not see the element.",
          last};
    };
    if (is_lost) {
      return report(kSetLostElement, element, {miss, proof},
                    [&] { return ending_with("No read that began later saw it."); });
    }
    ++stable_;
    longest_stale_ns_ =
        std::max(longest_stale_ns_, operation(miss).invoked_ns - operation(proof).completed_ns);
    report(kSetStaleElement, element, {miss, proof, element.last_seen}, [&] {
      return ending_with("It was not lost: " + text(element.last_seen) +
                         " began later and saw it.");
    });
  }

  Sentence returned(OperationId read, const Element& element) const {
    return opening(read) + " returned " + history_.value_text(element.value);
  }

  // Calls `explain` only for the first occurrence, because a valid history may have many.
  void report(std::string_view code, const Element& element, Ids shown,
              const std::function<Reasons()>& explain) {
    found(code, [&] {
      if (element.first_add != kNoOperationId) shown.push_back(element.first_add);
      return Occurrence{code, std::move(shown), explain()};
    });
  }

  bool is_full_;  // if false, only the last and the final reads of each key count
  EventNumber first_final_ = kNever;  // invocation of the first read that is marked as final
  bool may_appear_later_ = false;     // an element that the current key's last read misses
  std::uint64_t unread_ = 0;          // sets that lack a final read and an element
  std::uint64_t disputed_ = 0;
  std::uint64_t attempted_ = 0;
  std::uint64_t stable_ = 0;
  std::uint64_t recovered_ = 0;
  std::int64_t longest_stale_ns_ = 0;
};

}  // namespace

Report check_set_full(const History& history, const CheckOptions& options) {
  return SetCheck(history, options, true).run();
}

Report check_set(const History& history, const CheckOptions& options) {
  return SetCheck(history, options, false).run();
}

bool fits_set(const History& history) {
  if (!has_only(history, &is_set_operation) || !history.has_real_time()) return false;
  std::vector<std::pair<KeyId, Value>> added;
  bool has_list = false;
  for (const Operation& operation : history.operations()) {
    const bool adds = operation.function == Function::add;
    if (adds) added.emplace_back(operation.key, operation.input);
    has_list |= !adds && operation.is_ok() && operation.output.is_list();
  }
  if (added.empty() || has_list) return !added.empty();
  // No read returned a list, so decide by the adds: a value that is added repeatedly is more likely
  // a counter increment than a set element.
  std::sort(added.begin(), added.end());
  return std::adjacent_find(added.begin(), added.end()) == added.end();
}

}  // namespace ordeal::checkers
