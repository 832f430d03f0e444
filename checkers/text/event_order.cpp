#include "checkers/text/event_order.hpp"

#include <algorithm>

namespace ordeal::checkers {

std::vector<HistoryEvent> events_in_order(const History& history) {
  std::vector<HistoryEvent> events;
  events.reserve(2 * history.operations().size());
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    events.push_back({id, false});
    if (!history.operation(id).is_pending()) events.push_back({id, true});
  }
  std::ranges::sort(events, {}, [&](const HistoryEvent& event) {
    const Operation& operation = history.operation(event.operation);
    return event.is_completion ? operation.complete_event : operation.invoke_event;
  });
  return events;
}

}  // namespace ordeal::checkers
