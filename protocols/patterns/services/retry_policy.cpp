#include "protocols/patterns/services/retry_policy.hpp"

namespace ordeal::protocols::services {
namespace {

sim::Duration grown(sim::Duration delay, std::int64_t factor_ppm) {
  const sim::int128 product = sim::int128{delay.count()} * factor_ppm / kMillion;
  return product < kForever.count() ? sim::Duration(static_cast<std::int64_t>(product)) : kForever;
}

}  // namespace

bool is_retriable(Edge::RetryOn policy, Status status) {
  if (policy == Edge::RetryOn::any) return was_sent(status);
  if (policy == Edge::RetryOn::timeout) return status == Status::timeout;
  return status == Status::shed || status == Status::throttled || status == Status::refused;
}

sim::Duration longest_call(const Edge& edge) {
  using enum BackoffOptions::Jitter;
  const BackoffOptions& backoff = edge.backoff;
  const bool triples = backoff.jitter == decorrelated;
  sim::Duration total = edge.timeout;
  sim::Duration base = backoff.initial * (triples ? 3 : 1);
  for (std::int64_t retry = 0; retry < edge.retries && total < edge.deadline; ++retry) {
    if (backoff.is_on) total += std::min(base, backoff.max) * (backoff.jitter == upward ? 2 : 1);
    total += edge.timeout;
    base = grown(base, triples ? 3 * kMillion : backoff.factor_ppm);
  }
  return std::min(total, edge.deadline);
}

sim::Duration Backoff::next(sim::Node& node) {
  using enum BackoffOptions::Jitter;
  if (!options_.is_on) return {};
  const auto between = [&](sim::Duration low, sim::Duration high) {
    return node.draw("jitter", sim::Distribution::uniform(std::min(low, high), high));
  };
  if (options_.jitter == decorrelated) {
    return base_ = std::min(between(options_.initial, 3 * base_), options_.max);
  }
  const sim::Duration base = options_.jitter_before_cap ? base_ : std::min(base_, options_.max);
  base_ = grown(base_, options_.factor_ppm);
  const sim::Duration delay = options_.jitter == full     ? between({}, base)
                              : options_.jitter == equal  ? between(base / 2, base)
                              : options_.jitter == upward ? between(base, 2 * base)
                                                          : base;
  return options_.jitter_before_cap ? std::min(delay, options_.max) : delay;
}

}  // namespace ordeal::protocols::services
