#include <algorithm>
#include <map>

#include "checkers/core/codes.hpp"
#include "checkers/linearizability/explain.hpp"
#include "checkers/models/counter.hpp"
#include "checkers/models/set.hpp"

namespace ordeal::checkers {
namespace {

// Indexes a witness's operations by the container, set or list element that they affect. A "put" is
// an enqueue or push, and a "take" is a dequeue or pop.
class Elements {
 public:
  using Ids = std::vector<OperationId>;

  explicit Elements(const ObjectWitness& witness) : witness_(witness) {
    if (is_too_large()) return;
    for (const OperationId id : witness.members) add(id);
    for (const OperationId id : members) {
      if (is_source(id) && of(op(id).input).sources.size() == 1) sole_sources.push_back(id);
    }
  }

  struct Element {
    Ids sources;  // puts, adds, appends
    Ids failed_sources;
    Ids takes;  // takes that returned it (nil: found nothing)
    bool may_be_removed = false;
  };

  Ids members;       // participating operations
  Ids observers;     // ok reads, and ok takes that returned a value
  Ids sole_sources;  // operations that are their element's only source
  // From this event on, an indeterminate take may have removed any value.
  EventNumber doubt_begins = kNever;

  Element& of(Value element) { return elements_[element]; }
  const Operation& op(OperationId id) const { return witness_.op(id); }

  bool is_source(OperationId id) const {
    const Function function = op(id).function;
    return function == Function::enqueue || function == Function::push ||
           function == Function::add || function == Function::append;
  }
  bool is_read(OperationId id) const { return op(id).function == Function::read; }
  bool reads_all(OperationId id) const { return is_read(id) && op(id).input.is_nil(); }
  bool precedes(OperationId a, OperationId b) const {
    return op(a).is_ok() && op(a).complete_event < op(b).invoke_event;
  }

  // Returns the elements that an observer returned.
  std::span<const Value> seen_by(OperationId id) const {
    const Value& output = op(id).output;
    if (!is_read(id)) return {&output, 1};
    if (!reads_all(id)) return {&op(id).input, Set::returned_true(op(id)) ? 1U : 0U};
    return output.is_list() ? witness_.history.values().elements_of(output)
                            : std::span<const Value>();
  }

  // Returns true if the ok `read` shows that the element is absent although no operation removes
  // it.
  bool misses(OperationId read, Value element) {
    const bool is_absent = reads_all(read)
                               ? std::ranges::count(seen_by(read), element) == 0
                               : op(read).input == element && op(read).output == Value::integer(0);
    return is_absent && !of(element).may_be_removed;
  }

 private:
  // Size limits, because the rules compare all pairs of members and of returned elements.
  static constexpr std::size_t kMembersMax = 2'000;
  static constexpr std::size_t kReturnedMax = 6'000;

  bool is_too_large() const {
    std::size_t returned = 0;
    for (const OperationId id : witness_.members) returned += is_read(id) ? seen_by(id).size() : 0;
    return witness_.members.size() > kMembersMax || returned > kReturnedMax;
  }

  void add(OperationId id) {
    const Operation& operation = op(id);
    if (!witness_.takes_part(id)) {
      if (is_source(id)) of(operation.input).failed_sources.push_back(id);
      return;
    }
    members.push_back(id);
    const bool takes =
        operation.function == Function::dequeue || operation.function == Function::pop;
    if (is_source(id)) of(operation.input).sources.push_back(id);
    if (operation.function == Function::remove) of(operation.input).may_be_removed = true;
    if (takes && !operation.is_ok()) doubt_begins = std::min(doubt_begins, operation.invoke_event);
    if (!operation.is_ok()) return;
    if (takes) of(operation.output).takes.push_back(id);
    if (is_read(id) || (takes && !operation.output.is_nil())) observers.push_back(id);
  }

  const ObjectWitness& witness_;
  std::map<Value, Element> elements_;
};

// Finds a take {2} that returned the value of put {1} while the value of put {0} was certainly
// present and had to be removed first.
ObjectExplanation explain_out_of_order(const ObjectWitness& witness,
                                       bool (*is_ahead)(const Elements&, OperationId, OperationId,
                                                        OperationId),
                                       const char* why_ahead, const char* observation) {
  Elements all(witness);
  for (const OperationId left : all.sole_sources) {
    const Elements::Ids& later = all.of(all.op(left).input).takes;
    const EventNumber stays_until =
        later.empty() ? all.doubt_begins : all.op(later[0]).invoke_event;
    for (const OperationId taken : all.sole_sources) {
      const Elements::Ids& takes = all.of(all.op(taken).input).takes;
      if (left == taken || takes.size() != 1 || !is_ahead(all, left, taken, takes[0])) continue;
      if (stays_until < all.op(takes[0]).complete_event) continue;
      return {kElementOutOfOrder,
              takes[0],
              {{why_ahead, {left, taken, takes[0]}},
               {observation, {left, taken, takes[0]}},
               {later.empty() ? "No operation removed {0:input}."
                              : "{0:input} was taken later, by {1} ({1:began}).",
                {left, later.empty() ? left : later[0]}}}};
    }
  }
  return {};
}

// Finds two reads of the entire object, neither of which can be ordered before the other.
ObjectExplanation reads_disagree(const ObjectWitness& witness,
                                 bool (*may_precede)(Elements&, OperationId, OperationId),
                                 const char* why) {
  Elements all(witness);
  for (const OperationId a : all.observers) {
    for (const OperationId b : all.observers) {
      if (a >= b || !all.reads_all(a) || !all.reads_all(b)) continue;
      if (may_precede(all, a, b) || may_precede(all, b, a)) continue;
      constexpr const char* kReturned = "{0} returned {0:output} ({0:ended}).";
      return {kReadsDisagree, b, {{kReturned, {a}}, {kReturned, {b}}, {why}}};
    }
  }
  return {};
}

}  // namespace

ObjectExplanation object_rules::element_never_added(const ObjectWitness& witness) {
  Elements all(witness);
  for (const OperationId id : all.observers) {
    for (const Value value : all.seen_by(id)) {
      const Elements::Element& element = all.of(value);
      if (!element.sources.empty() && !all.precedes(id, element.sources[0])) continue;
      std::vector<ObjectReason> reasons = {{"{0} returned {1} ({0:ended}).", {id, value}}};
      for (const OperationId late : element.sources) {
        reasons.push_back({"{0} began only after that ({0:began}).", {late}});
      }
      for (const OperationId failed : element.failed_sources) {
        reasons.push_back({"{0} failed: it did not happen.", {failed}});
      }
      if (reasons.size() == 1) reasons.push_back({"No operation added {0}.", {value}});
      return {kElementNeverAdded, id, reasons};
    }
  }
  return {};
}

ObjectExplanation object_rules::element_duplicated(const ObjectWitness& witness) {
  Elements all(witness);
  for (const OperationId id : all.observers) {
    for (const Value value : all.seen_by(id)) {
      const Elements::Ids& sources = all.of(value).sources;
      const Elements::Ids& takes = all.of(value).takes;
      const bool is_set = !sources.empty() && all.op(sources[0]).function == Function::add;
      const std::int64_t put = is_set ? 1 : std::ssize(sources);
      const std::int64_t seen =
          std::max(std::ranges::count(all.seen_by(id), value), std::ssize(takes));
      if (seen <= put) continue;
      std::vector<ObjectReason> reasons = {
          {"{0} was put there {1:#time}.", {value, as_number(put)}}};
      for (const OperationId take : takes)
        reasons.push_back({"{0} returned it ({0:ended}).", {take}});
      if (takes.empty()) reasons.push_back({"{0} returned it {1:#time}.", {id, as_number(seen)}});
      return {kElementDuplicated, takes.empty() ? id : takes.back(), reasons};
    }
  }
  return {};
}

// Finds a take that returned nothing although some value was present at every instant of its
// interval.
ObjectExplanation object_rules::falsely_empty(const ObjectWitness& witness) {
  Elements all(witness);
  for (const OperationId id : all.of(Value::nil()).takes) {
    const EventNumber end = all.op(id).complete_event;
    std::vector<ObjectReason> reasons;
    EventNumber covered = all.op(id).invoke_event;
    for (EventNumber from = kNever; from != covered && covered < end;) {
      from = covered;
      ObjectReason longest;  // the value present at `from` that stays longest
      for (const OperationId put : all.sole_sources) {
        const Elements::Ids& takes = all.of(all.op(put).input).takes;
        const EventNumber until = takes.empty() ? kNever : all.op(takes[0]).invoke_event;
        if (!all.op(put).is_ok() || all.op(put).complete_event >= from || until <= covered)
          continue;
        covered = until;
        longest = {takes.empty() ? "{0:input} was inside from the end of {0} ({0:ended}) on, and "
                                   "no operation removed it."
                                 : "{0:input} was inside from the end of {0} ({0:ended}) to the "
                                   "beginning of {1} ({1:began}).",
                   {put, takes.empty() ? put : takes[0]}};
      }
      reasons.push_back(longest);
    }
    if (covered < end || all.doubt_begins < end) continue;
    reasons.push_back(
        {"So the collection was never empty during {0}, which returned nothing ({0:ended}).",
         {id}});
    return {kFalselyEmpty, id, reasons};
  }
  return {};
}

ObjectExplanation object_rules::overtaken(const ObjectWitness& witness) {
  const auto is_ahead = [](const Elements& all, OperationId left, OperationId taken, OperationId) {
    return all.precedes(left, taken);
  };
  return explain_out_of_order(
      witness, is_ahead,
      "{0} returned ({0:ended}) before {1} began ({1:began}), so {0:input} went in first.",
      "{2} returned {1:input} ({2:ended}).");
}

ObjectExplanation object_rules::buried(const ObjectWitness& witness) {
  const auto is_ahead = [](const Elements& all, OperationId left, OperationId taken,
                           OperationId take) {
    return all.precedes(taken, left) && all.precedes(left, take);
  };
  return explain_out_of_order(
      witness, is_ahead,
      "{1} returned ({1:ended}) before {0} began ({0:began}), so {0:input} lay above.",
      "{2} began ({2:began}) after that, and returned {1:input}.");
}

ObjectExplanation object_rules::smaller_element_skipped(const ObjectWitness& witness) {
  const auto is_ahead = [](const Elements& all, OperationId left, OperationId taken,
                           OperationId take) {
    return all.op(left).input < all.op(taken).input && all.precedes(left, take);
  };
  return explain_out_of_order(
      witness, is_ahead,
      "{0} returned ({0:ended}) before {2} began ({2:began}), so {0:input} was inside.",
      "{2} returned {1:input}, which is greater.");
}

// Finds a read that misses an element that was added, or returned by another read, before it was
// invoked.
ObjectExplanation object_rules::missed(const ObjectWitness& witness) {
  Elements all(witness);
  for (const OperationId read : all.observers) {
    for (const OperationId other : all.members) {
      const bool is_read = all.is_read(other);
      if (!all.precedes(other, read) || (!is_read && !all.is_source(other))) continue;
      for (const Value element :
           is_read ? all.seen_by(other) : std::span(&all.op(other).input, 1)) {
        if (!all.misses(read, element)) continue;
        return {kElementMissing,
                read,
                {{is_read ? "{0} returned {2} ({0:ended}) before {1} began ({1:began})."
                          : "{0} returned ({0:ended}) before {1} began ({1:began}).",
                  {other, read, element}},
                 {"{0} returned something without {1}.", {read, element}}}};
      }
    }
  }
  return {};
}

ObjectExplanation object_rules::listed_out_of_order(const ObjectWitness& witness) {
  Elements all(witness);
  for (const OperationId read : all.observers) {
    const std::span<const Value> list = all.seen_by(read);
    std::vector<std::ptrdiff_t> positions;  // per sole source: index in the list, or its size
    for (const OperationId append : all.sole_sources) {
      positions.push_back(std::ranges::find(list, all.op(append).input) - list.begin());
    }
    for (std::size_t a = 0; a < positions.size(); ++a) {
      for (std::size_t b = a + 1; b < positions.size(); ++b) {
        const OperationId first = all.sole_sources[a];
        const OperationId second = all.sole_sources[b];
        if (positions[a] <= positions[b] || !all.precedes(first, second)) continue;
        return {kElementOutOfOrder,
                read,
                {{"{0} returned ({0:ended}) before {1} began ({1:began}).", {first, second}},
                 {"{2} returned a list in which {1:input} comes before {0:input}.",
                  {first, second, read}}}};
      }
    }
  }
  return {};
}

ObjectExplanation object_rules::lists_disagree(const ObjectWitness& witness) {
  const auto is_prefix = [](Elements& all, OperationId a, OperationId b) {
    return std::ranges::mismatch(all.seen_by(a), all.seen_by(b)).in1 == all.seen_by(a).end();
  };
  return reads_disagree(witness, is_prefix, "Neither list is the beginning of the other.");
}

ObjectExplanation object_rules::sets_disagree(const ObjectWitness& witness) {
  const auto is_subset = [](Elements& all, OperationId a, OperationId b) {
    return std::ranges::none_of(all.seen_by(a), [&](Value seen) { return all.misses(b, seen); });
  };
  return reads_disagree(witness, is_subset,
                        "Neither saw all that the other saw, and nothing was removed.");
}

ObjectExplanation object_rules::impossible_sum(const ObjectWitness& witness) {
  const Elements all(witness);
  const std::int64_t initial = Counter::number_of(witness.task.semantics.initial);
  for (const OperationId read : all.observers) {
    if (!all.op(read).output.is_integer()) continue;
    WideInteger least = initial;
    WideInteger most = initial;
    for (const OperationId id : all.members) {
      const WideInteger delta = Counter::delta_of(all.op(id));
      if (all.precedes(read, id)) continue;
      if (all.precedes(id, read) || delta < 0) least += delta;
      if (all.precedes(id, read) || delta > 0) most += delta;
    }
    const std::int64_t sum = all.op(read).output.as_integer();
    if (sum >= least && sum <= most) continue;
    const bool bounds_fit =
        least == as_number(least).as_integer() && most == as_number(most).as_integer();
    return {kImpossibleSum,
            read,
            {{"{0} returned {0:output} ({0:ended}).", {read}},
             {bounds_fit ? "What was added for certain before it began, and what may have been "
                           "added before it was over, make at least {0} and at most {1}."
                         : "The adds cannot sum to that value. Their sum can exceed 64 bits, and "
                           "the counter must not wrap around.",
              {as_number(least), as_number(most)}}}};
  }
  return {};
}

// Finds two successful acquires of which neither can have been released before the other took
// effect. They may overlap in real time.
ObjectExplanation object_rules::held_twice(const ObjectWitness& witness) {
  const Elements all(witness);
  // Each successful acquire, and the earliest event at which its release can take effect.
  std::vector<std::pair<OperationId, EventNumber>> holds;
  for (const OperationId id : all.members) {
    if (all.op(id).function != Function::acquire || !all.op(id).is_ok()) continue;
    const auto release = std::ranges::find_if(all.members, [&](OperationId other) {
      return all.op(other).function == Function::release &&
             all.op(other).process == all.op(id).process &&
             all.op(other).effect_before() > all.op(id).invoke_event;
    });
    holds.emplace_back(id, release == all.members.end() ? kNever : all.op(*release).invoke_event);
  }
  for (const auto& [first, first_until] : holds) {
    for (const auto& [second, second_until] : holds) {
      if (second <= first || first_until < all.op(second).complete_event) continue;
      const bool overlap = !all.precedes(first, second);
      if (overlap && second_until < all.op(first).complete_event) continue;
      return {kHeldTwice,
              second,
              {{"{0} got the lock ({0:ended}).", {first}},
               {overlap ? "{0} got it too ({0:ended}), and neither process began to release it "
                          "before both held it."
                        : "Its process did not begin to release it before {0} got it too "
                          "({0:ended}).",
                {second}}}};
    }
  }
  return {};
}

}  // namespace ordeal::checkers
