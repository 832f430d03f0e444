#include <map>
#include <utility>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

bool is_drain(const History& history, const Operation& operation) {
  return is_called(history, operation, "drain");
}

// The history of one element of one set.
struct Member {
  bool was_added = false;
  EventNumber first_try = kNever;  // invocation of the first add
  EventNumber known = kNever;      // event after which it is certainly in the set
  EventNumber first_seen = kNever;
  std::vector<EventNumber> seen_by;  // invocations of the reads that returned it
};

struct Set {
  Member& member_of(Value value) {
    const std::size_t at = index.id_of(value);
    return at < members.size() ? members[at] : members.emplace_back();
  }

  ValueIndex index;
  std::vector<Member> members;
  std::vector<EventNumber> reads;  // invocation events
  bool has_twice = false;
};

void record_read(const History& history, const Operation& read, Set& set) {
  set.reads.push_back(read.invoke_event);
  for (const Value value : elements_in(history, read.output)) {
    Member& member = set.member_of(value);
    set.has_twice |= !member.seen_by.empty() && member.seen_by.back() == read.invoke_event;
    member.known = std::min(member.known, read.complete_event);
    member.first_seen = std::min(member.first_seen, read.complete_event);
    member.seen_by.push_back(read.invoke_event);
  }
}

bool is_broken(const Set& set, const Member& member, bool forbids_staleness) {
  const bool was_seen = !member.seen_by.empty();
  if (!member.was_added) return was_seen;
  if (member.first_seen < member.first_try) return true;
  // The element is lost if the last read began after it was known to be present, but missed it.
  const EventNumber last = set.reads.empty() ? 0 : set.reads.back();
  if (last > member.known && (!was_seen || member.seen_by.back() < last)) return true;
  const auto later = [&](EventNumber begun) { return begun > member.known; };
  return forbids_staleness &&
         std::ranges::count_if(set.reads, later) != std::ranges::count_if(member.seen_by, later);
}

// The history of one element of one queue.
struct Item {
  std::vector<EventNumber> in;   // invocations of the enqueues that may have taken effect
  std::vector<EventNumber> out;  // completions of the dequeues
  std::uint64_t certain = 0;     // number of ok enqueues
};

struct Queue {
  std::map<Value, Item> items;
  std::uint64_t in_doubt = 0;  // number of indeterminate dequeues
  bool has_doubtful_drain = false;
};

void record(const History& history, const VerdictClaim& claim, const Operation& operation,
            Queue& queue) {
  if (operation.function == Function::kEnqueue) {
    if (!may_have_added(operation, claim.switches)) return;
    Item& item = queue.items[operation.input];
    item.in.push_back(operation.invoke_event);
    item.certain += operation.is_ok();
    return;
  }
  if (!operation.is_ok()) {
    if (!may_have_happened(operation, claim)) return;
    ++queue.in_doubt;
    queue.has_doubtful_drain |= is_drain(history, operation);
  } else if (is_drain(history, operation)) {
    for (const Value value : elements_in(history, operation.output)) {
      queue.items[value].out.push_back(operation.complete_event);
    }
  } else if (!operation.output.is_nil()) {
    queue.items[operation.output].out.push_back(operation.complete_event);
  }
}

// Returns true if, for some i, the item was dequeued for the i-th time before i enqueues of it had
// begun.
bool came_too_soon(Item& item, bool has_real_time, bool may_come_twice) {
  if (item.out.size() > item.in.size()) return !may_come_twice || item.in.empty();
  std::ranges::sort(item.out);
  for (std::size_t i = 0; i < item.out.size() && has_real_time; ++i) {
    if (item.in[i] > item.out[i]) return true;
  }
  return false;
}

}  // namespace

// An added element must stay in the set. It is lost if the last read began after the element was
// known to be present, but missed it. No read may return an element that was never added, or the
// same element twice.
CheckOutcome reference_check_set(const History& history, const VerdictClaim& claim) {
  std::map<KeyId, Set> sets;
  std::map<KeyId, OperationId> last_read;
  const auto counts = [&](const Operation& read) {
    const bool is_uninformative =
        read.output.is_nil() && claim.switches.nil_read == NilRead::kMatchesAnything;
    return read.function == Function::kRead && read.is_ok() && !is_uninformative;
  };
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& operation = history.operation(id);
    if (counts(operation)) last_read[operation.key] = id;
  }
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    const Operation& operation = history.operation(id);
    Set& set = sets[operation.key];
    if (counts(operation)) {
      const bool is_looked_at = claim.checker == "set-full" || last_read[operation.key] == id;
      if (is_looked_at) record_read(history, operation, set);
    } else if (operation.function == Function::kAdd && may_have_added(operation, claim.switches)) {
      Member& member = set.member_of(operation.input);
      member.was_added = true;
      member.first_try = std::min(member.first_try, operation.invoke_event);
      if (operation.is_ok()) member.known = std::min(member.known, operation.complete_event);
    }
  }
  const bool forbids_duplicates = claim.switches.set_duplicates == Duplicates::kForbidden;
  const bool forbids_staleness = claim.model == "no-stale-reads";
  return violated_if(std::ranges::any_of(sets, [&](const auto& row) {
    return (forbids_duplicates && row.second.has_twice) ||
           std::ranges::any_of(row.second.members, [&](const auto& member) {
             return is_broken(row.second, member, forbids_staleness);
           });
  }));
}

// Every dequeued element must have been enqueued earlier, and at least as often. For `total-queue`,
// every enqueued element must also be dequeued, unless an indeterminate dequeue may have removed
// it.
CheckOutcome reference_check_queue(const History& history, const VerdictClaim& claim) {
  const bool may_come_twice =
      claim.checker != "queue" && claim.switches.duplicates == Duplicates::kAllowed;
  std::map<KeyId, Queue> queues;
  for (const Operation& operation : history.operations()) {
    record(history, claim, operation, queues[operation.key]);
  }
  CheckOutcome check_outcome = CheckOutcome::kSatisfied;
  for (auto& [key, queue] : queues) {
    std::uint64_t missing = 0;
    for (auto& [value, item] : queue.items) {
      if (came_too_soon(item, history.has_real_time(), may_come_twice))
        return CheckOutcome::kViolated;
      missing += item.certain > item.out.size() ? item.certain - item.out.size() : 0;
    }
    if (claim.checker == "queue" || missing == 0) continue;
    if (!queue.has_doubtful_drain && missing > queue.in_doubt) return CheckOutcome::kViolated;
    check_outcome = CheckOutcome::kUndetermined;
  }
  return check_outcome;
}

}  // namespace ordeal::checkers
