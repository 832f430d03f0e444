#include "checkers/graphs/order_edges.hpp"

#include <functional>
#include <queue>

namespace ordeal::checkers {

NodeId add_order_edges(const History& history, const std::vector<bool>& happened,
                       std::vector<Edge>& edges) {
  using Running = std::pair<EventNumber, OperationId>;  // (completion event, operation)
  std::priority_queue<Running, std::vector<Running>, std::greater<>> running;
  std::vector<OperationId> latest(history.process_count(), kNoNode);
  auto node_count = static_cast<NodeId>(history.operations().size());
  NodeId instant = kNoNode;  // the most recent auxiliary node
  for (OperationId id = 0; id < history.operations().size(); ++id) {
    if (!happened[id]) continue;
    const Operation& operation = history.operation(id);
    const auto has_any_completed = [&] {
      return !running.empty() && running.top().first < operation.invoke_event;
    };
    if (has_any_completed()) {
      if (instant != kNoNode) edges.push_back({instant, OutEdge(node_count, EdgeKind::realtime)});
      instant = node_count++;
    }
    for (; has_any_completed(); running.pop()) {
      edges.push_back({running.top().second, OutEdge(instant, EdgeKind::realtime)});
    }
    OperationId& previous = latest[static_cast<std::size_t>(operation.process)];
    if (previous != kNoNode) edges.push_back({previous, OutEdge(id, EdgeKind::process)});
    previous = id;
    if (instant != kNoNode) edges.push_back({instant, OutEdge(id, EdgeKind::realtime)});
    if (operation.is_ok() && history.has_real_time()) running.emplace(operation.complete_event, id);
  }
  return node_count;
}

}  // namespace ordeal::checkers
