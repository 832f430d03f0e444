#include "protocols/patterns/services/circuit_breaker.hpp"

namespace ordeal::protocols::services {

void CircuitBreaker::await_trials(sim::Duration timeout) {
  if (options_.waits_for_trial) changed_.wait(timeout, [this] { return !are_trials_taken(); });
}

bool CircuitBreaker::admit() {
  if (!options_.is_on) return true;
  if (options_.counts_at_start) ++current_bucket().calls;
  if (state_ == BreakerState::open) {
    if (node_.clock().monotonic() - changed_at_ < options_.open_for) return false;
    change_to(BreakerState::half_open);
  }
  if (are_trials_taken()) return false;
  ++trials_started_;
  return true;
}

void CircuitBreaker::record(std::uint64_t period, bool has_succeeded) {
  if (!options_.is_on) return;
  Counts& bucket = current_bucket();
  if (!options_.counts_at_start) ++bucket.calls;
  if (!has_succeeded) ++bucket.failures;
  if (state_ == BreakerState::closed) {
    if (!has_succeeded && exceeds_failure_rate()) change_to(BreakerState::open);
    return;
  }
  if (state_ == BreakerState::open || (period != period_ && !options_.counts_late_results)) return;
  if (!has_succeeded) return change_to(BreakerState::open);
  if (++trials_passed_ < options_.trials) return;
  if (!options_.keeps_counts) buckets_ = {};
  change_to(BreakerState::closed);
}

// Drops the buckets that have left the window.
CircuitBreaker::Counts& CircuitBreaker::current_bucket() {
  const std::int64_t number = node_.clock().monotonic() / (options_.window / kBuckets);
  const std::int64_t passed = number - std::exchange(bucket_number_, number);
  for (std::int64_t i = 0; i < std::min(passed, options_.ages_by_call ? 1 : kBuckets); ++i) {
    bucket_ = (bucket_ + 1) % buckets_.size();
    buckets_[bucket_] = {};
  }
  return buckets_[bucket_];
}

bool CircuitBreaker::exceeds_failure_rate() const {
  Counts total;
  for (const Counts& bucket : buckets_) {
    total.calls += bucket.calls;
    total.failures += bucket.failures;
  }
  return total.calls >= options_.min_calls &&
         total.failures * kMillion >= total.calls * options_.failure_rate_ppm;
}

void CircuitBreaker::change_to(BreakerState state) {
  state_ = state;
  ++period_;
  changed_at_ = node_.clock().monotonic();
  trials_started_ = trials_passed_ = 0;
  node_.emit(BreakerChanged{edge_.id, edge_.name, state});
  changed_.notify_all();
}

}  // namespace ordeal::protocols::services
