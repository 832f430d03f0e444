#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

bool is_drain(const History& history, const Operation& operation) {
  return is_called(history, operation, "drain");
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
  // Invocations of the last ok enqueue, of the last dequeue or drain that found the end of the
  // queue, and of the last one of all if it was not served.
  std::optional<EventNumber> filled, emptied, unserved;
};

// A failed dequeue has found the queue empty if its error says so. Without an error, that is
// Jepsen's convention too, except for a final read.
bool found_end(const History& history, const Operation& take) {
  if (take.is_ok()) return is_drain(history, take) || take.output.is_nil();
  if (!take.is_fail() || is_drain(history, take)) return false;
  if (take.error == TextId::none) return !take.is_final;
  std::string error;  // its letters and digits, in lower case
  for (const char c : history.text(take.error)) {
    const char lower = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    if ((lower >= 'a' && lower <= 'z') || (c >= '0' && c <= '9')) error += lower;
  }
  return error == "empty" || error == "exhausted";
}

void record(const History& history, const VerdictClaim& claim, const Operation& operation,
            Queue& queue) {
  if (operation.function == Function::enqueue) {
    if (!may_have_added(operation, claim.switches)) return;
    Item& item = queue.items[operation.input];
    item.in.push_back(operation.invoke_event);
    item.certain += operation.is_ok();
    if (operation.is_ok()) queue.filled = operation.invoke_event;
    return;
  }
  queue.unserved.reset();
  if (found_end(history, operation)) {
    queue.emptied = operation.invoke_event;
  } else if (!operation.is_ok()) {
    queue.unserved = operation.invoke_event;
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

// Every dequeued element must have been enqueued earlier, and at least as often. For `total-queue`,
// every enqueued element must also be dequeued, unless an indeterminate dequeue may have removed
// it, or the last attempt to empty the queue failed.
CheckOutcome reference_check_queue(const History& history, const VerdictClaim& claim) {
  const bool may_come_twice =
      claim.checker != "queue" && claim.switches.duplicates == Duplicates::allowed;
  std::map<KeyId, Queue> queues;
  for (const Operation& operation : history.operations()) {
    record(history, claim, operation, queues[operation.key]);
  }
  CheckOutcome check_outcome = CheckOutcome::satisfied;
  for (auto& [key, queue] : queues) {
    std::uint64_t missing = 0;
    for (auto& [value, item] : queue.items) {
      if (came_too_soon(item, history.has_real_time(), may_come_twice))
        return CheckOutcome::violated;
      missing += item.certain > item.out.size() ? item.certain - item.out.size() : 0;
    }
    if (claim.checker == "queue" || missing == 0) continue;
    const bool may_be_inside = queue.unserved && queue.emptied < queue.filled;
    if (!may_be_inside && !queue.has_doubtful_drain && missing > queue.in_doubt)
      return CheckOutcome::violated;
    check_outcome = CheckOutcome::undetermined;
  }
  return check_outcome;
}

}  // namespace ordeal::checkers
