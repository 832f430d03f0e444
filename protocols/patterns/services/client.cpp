#include "protocols/patterns/services/client.hpp"

namespace ordeal::protocols::services {

Outcome RequestClient::perform(const Operation& operation) {
  const std::vector<Edge>& requests = model_.graph.requests;
  const std::uint32_t incarnation = node_.kernel().machine(node_.id()).incarnation;
  if (std::exchange(machine_.incarnation, incarnation) != incarnation) {
    machine_.channels.clear();
    for (const Edge& request : requests) machine_.channels.emplace_back(node_, model_, request);
  }
  const auto request = std::ranges::find(requests, operation.name, &Edge::name);
  sim::require(request != requests.end(), "an operation names a request class");
  const SpanId trace = ++model_.last_span;
  const sim::Time began = node_.kernel().now();
  const Status status =
      machine_.channels[request->id].call({trace, trace, request->id, operation.key});
  // Without this, a closed-loop client would spin while its breaker is open.
  if (node_.kernel().now() == began) node_.sleep(std::chrono::milliseconds(1));
  node_.emit(RequestEnded{request->id, {trace, trace, 0, node_.kernel().now() - began, status}});
  if (status == Status::ok) return Outcome::ok();
  if (status == Status::degraded) {
    Outcome outcome = Outcome::ok_with(status_text(status));
    outcome.is_degraded = true;
    return outcome;
  }
  return status == Status::timeout ? Outcome::in_doubt(status_text(status))
                                   : Outcome::failed(status_text(status));
}

}  // namespace ordeal::protocols::services
