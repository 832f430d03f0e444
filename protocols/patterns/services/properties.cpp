#include "protocols/patterns/services/properties.hpp"

namespace ordeal::protocols::services {

ServiceProperties::ServiceProperties(sim::World& world, const Graph& graph)
    : WorldProperties(world),
      graph_(graph),
      edges_(graph.edges()),
      figures_(world, graph),
      services_(world.node_count()) {
  for (const Service& service : graph.services) {
    for (const sim::NodeId replica : service.replicas) services_[replica.value] = &service;
  }
  watch(&ServiceProperties::on_load);
  watch(&ServiceProperties::on_attempt);
  watch<DeadlineReceived>([this](const DeadlineReceived& event, sim::Node& node) {
    deadlines_[event.span] = node.clock().monotonic() + event.time_left;
  });
  watch<Responded>([this](const Responded& event) {
    if (!deadlines_.empty()) deadlines_.erase(event.span.id);
    if (event.span.status == Status::shed) held(shed_);
  });
  watch<RequestEnded>([this](const RequestEnded& event) {
    if (is_success(event.span.status)) held(succeeded_);
  });
  watch<BreakerChanged>([this](const BreakerChanged& event, sim::Node& node) {
    history(node, event.edge).is_open = event.state == BreakerState::open;
    if (event.state == BreakerState::open) held(opened_);
  });
  world.watch_lifecycle([this](sim::NodeId id) {
    if (id.value < histories_.size() && !world_.is_up(id)) histories_[id.value].clear();
  });
}

ServiceProperties::EdgeHistory& ServiceProperties::history(const sim::Node& caller,
                                                           std::uint32_t edge) {
  histories_.resize(world_.node_count());
  histories_[caller.id().value].resize(edges_.size());
  return histories_[caller.id().value][edge];
}

void ServiceProperties::on_attempt(const AttemptSent& event, const sim::Node& caller) {
  const Edge& edge = *edges_[event.edge];
  EdgeHistory& past = history(caller, event.edge);
  const auto subject = [&] {
    return caller.name() + " sent attempt " + std::to_string(event.attempt) + " of a call to " +
           graph_.services[edge.callee].name;
  };
  if (edge.breaker.is_on) {
    expect(breaker_blocks_, !past.is_open,
           [&] { return subject() + " while its breaker is open"; });
  }
  const auto deadline = deadlines_.find(event.parent);
  if (deadline != deadlines_.end() && edge.mode != Edge::Mode::async) {
    const sim::Duration excess = caller.clock().monotonic() + event.timeout - deadline->second;
    expect(within_deadline_, excess <= sim::Duration::zero(), [&] {
      return subject() + " with a timeout that ends " + sim::seconds_text(excess) +
             " after the request's deadline";
    });
  }
  ++(event.attempt == 1 ? past.first_attempts : past.retries);
  if (event.attempt == 1) return;
  held(retried_);
  const std::int64_t earned =
      edge.budget.burst + past.first_attempts * edge.budget.ratio_ppm / kMillion;
  const std::int64_t allowed = edge.budget.is_on ? earned : past.first_attempts * edge.retries;
  expect(within_budget_, event.attempt <= edge.retries + 1 && past.retries <= allowed, [&] {
    return subject() + ", which makes " + std::to_string(past.retries) + " retries for " +
           std::to_string(past.first_attempts) + " calls; its policy allows " +
           std::to_string(allowed);
  });
}

void ServiceProperties::on_load(const LoadChanged& event, const sim::Node& replica) {
  const Service& service = *services_[replica.id().value];
  const bool holds = event.queued == 0
                         ? event.busy <= service.workers
                         : event.busy == service.workers && event.queued <= service.queue.limit;
  expect(within_limits_, holds, [&] {
    return replica.name() + " has " + std::to_string(event.busy) + " busy workers and " +
           std::to_string(event.queued) + " queued requests";
  });
}

}  // namespace ordeal::protocols::services
