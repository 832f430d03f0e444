#include "protocols/patterns/services/channel.hpp"

#include <memory>

namespace ordeal::protocols::services {

Channel::Channel(sim::Node& node, Model& model, const Edge& edge)
    : node_(node),
      model_(model),
      edge_(edge),
      budget_(edge.budget),
      breaker_(node, edge),
      balancer_(node, model.graph.services[edge.callee]) {}

Status Channel::call(const Context& context) {
  Progress progress{context, std::min(context.deadline, now() + edge_.deadline)};
  for (Backoff backoff(edge_.backoff);; ++progress.attempt) {
    const sim::Time began = node_.kernel().now();
    const SpanId span = ++model_.last_span;
    const Status status = attempt(progress, span);
    node_.emit(
        AttemptEnded{edge_.id,
                     progress.attempt,
                     {context.trace, span, context.span, node_.kernel().now() - began, status}});
    if (is_success(status)) return status;
    const bool may_retry =
        progress.attempt <= edge_.retries && is_retriable(edge_.retry_on, status);
    const sim::Duration delay = may_retry ? backoff.next(node_) : sim::Duration{};
    const bool wants_retry = may_retry && now() + delay < progress.deadline;
    if (!wants_retry || !budget_.try_spend()) {
      node_.emit(CallFailed{edge_.id, wants_retry});
      return status;
    }
    if (delay > sim::Duration::zero()) node_.sleep(delay);
  }
}

Status Channel::attempt(Progress& progress, SpanId span) {
  const Context& context = progress.context;
  const bool is_first = progress.attempt == 1;
  const sim::Duration expires = std::min(now() + edge_.timeout, progress.deadline);
  if (edge_.breaker.is_on) breaker_.await_trials(expires - now());
  const sim::Duration timeout = expires - now();
  if (timeout <= sim::Duration::zero()) return Status::deadline_exceeded;
  if (edge_.bulkhead.is_on && slots_taken_ >= edge_.bulkhead.limit) return Status::bulkhead_full;
  if ((is_first || model_.rules.retries_ask_breaker) && !breaker_.admit()) {
    return Status::breaker_open;
  }
  const std::uint64_t period = breaker_.period();
  if (is_first || !model_.rules.only_first_attempts_earn) budget_.earn();
  ++slots_taken_;
  const std::size_t replica = balancer_.acquire(context.key, progress.replica);
  progress.replica = replica;
  node_.emit(AttemptSent{edge_.id, progress.attempt, context.span, timeout});
  Call call{context.trace, span, context.request_class, context.key, {}};
  if (edge_.propagates_deadline) call.time_left = timeout;
  const Status status = edge_.bulkhead.hold > sim::Duration::zero()
                            ? exchange_with_hold(replica, std::move(call), timeout)
                            : exchange(replica, std::move(call), timeout);
  breaker_.record(period, is_success(status));
  return status;
}

// Sends the attempt, and frees its slot when the response arrives or `timeout` has passed.
Status Channel::exchange(std::size_t replica, Call&& call, sim::Duration timeout) {
  const sim::NodeId callee = model_.graph.services[edge_.callee].replicas[replica];
  const sim::Payload reply = node_.call_payload(callee, sim::Payload::of(std::move(call)), timeout);
  --slots_taken_;
  balancer_.release(replica);
  if (!reply) return Status::timeout;
  if (!reply.holds<Response>()) return Status::refused;
  const Status status = reply.get<Response>().status;
  return status <= Status::expired ? status : Status::error;  // A fault may have corrupted it.
}

// Like exchange(), but the slot outlives the caller's timeout.
Status Channel::exchange_with_hold(std::size_t replica, Call&& call, sim::Duration timeout) {
  const auto result = std::make_shared<sim::Future<Status>>(node_);
  node_.spawn("attempt", [this, replica, call = std::move(call), timeout, result]() mutable {
    result->set(exchange(replica, std::move(call), timeout + edge_.bulkhead.hold));
  });
  const Status* status = result->get(timeout);
  return status != nullptr ? *status : Status::timeout;
}

}  // namespace ordeal::protocols::services
