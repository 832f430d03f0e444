#include "protocols/systems/services/retry_policy.hpp"

namespace ordeal::protocols::services {

bool is_retriable(Edge::RetryOn policy, Status status) {
  if (policy == Edge::RetryOn::any) return was_sent(status);
  if (policy == Edge::RetryOn::timeout) return status == Status::timeout;
  return status == Status::shed || status == Status::throttled || status == Status::refused;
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
  const sim::int128 grown = sim::int128{base_.count()} * options_.factor_ppm / kMillion;
  base_ = grown < kForever.count() ? sim::Duration(static_cast<std::int64_t>(grown)) : kForever;
  const sim::Duration delay = options_.jitter == full     ? between({}, base)
                              : options_.jitter == equal  ? between(base / 2, base)
                              : options_.jitter == upward ? between(base, 2 * base)
                                                          : base;
  return options_.jitter_before_cap ? std::min(delay, options_.max) : delay;
}

}  // namespace ordeal::protocols::services
