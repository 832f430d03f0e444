#include "checkers/verify/order_checks.hpp"

#include <algorithm>
#include <functional>

namespace ordeal::checkers {

MaybeError check_positions(const History& history, const std::vector<OperationId>& order,
                           const std::vector<OccurrenceCount>& occurrences, RequiredOrders kept) {
  std::vector<std::size_t> had(occurrences.size());
  std::vector<OperationId> latest(history.process_count(), kNoWriter);
  std::vector<EventNumber> begun(history.key_count());  // by key: latest invocation so far
  for (const OperationId id : order) {
    if (id >= occurrences.size()) return name(id) + " does not exist";
    if (occurrences[id].count == 0) return name(id) + " did not happen";
    if (had[id] == occurrences[id].count) return name(id) + " appears too often in the order";
    const Operation& operation = history.operation(id);
    EventNumber& begun_by_now = begun[static_cast<std::size_t>(operation.key)];
    if (had[id]++ == 0) {
      begun_by_now = std::max(begun_by_now, operation.invoke_event);
      OperationId& previous = latest[static_cast<std::size_t>(operation.process)];
      const bool in_turn =
          previous == kNoWriter || (previous < id && had[previous] == occurrences[previous].count);
      if (kept.of_processes && !in_turn) return name(id) + " violates process order";
      previous = id;
    }
    const bool is_over = had[id] == occurrences[id].count && occurrences[id].must;
    if (kept.of_real_time && is_over && operation.complete_event < begun_by_now) {
      return name(id) + " violates real-time order";
    }
  }
  for (OperationId id = 0; id < occurrences.size(); ++id) {
    const bool is_there = occurrences[id].must || had[id] > 0;
    if (is_there && had[id] != occurrences[id].count) return name(id) + " is missing";
  }
  return std::nullopt;
}

MaybeError check_members(const History& history, const std::vector<OperationId>& part) {
  if (part.empty()) return "the certificate does not support the verdict";
  if (std::ranges::adjacent_find(part, std::greater_equal()) != part.end()) {
    return "the subhistory is not sorted";
  }
  if (part.back() >= history.operations().size()) return "the subhistory has an unknown operation";
  return std::nullopt;
}

}  // namespace ordeal::checkers
