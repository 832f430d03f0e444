#pragma once
// A circuit breaker that opens at a failure rate. Source: M. Nygard, "Release It!", 2007.
// Its options reproduce the differences between the libraries opossum and cockatiel.

#include <array>

#include "protocols/patterns/services/model.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::services {

class CircuitBreaker {
 public:
  CircuitBreaker(sim::Node& node, const Edge& edge)
      : node_(node), edge_(edge), options_(edge.breaker), changed_(node) {}

  /// With `half_open: wait`, blocks for up to `timeout` while all trials are taken.
  void await_trials(sim::Duration timeout);
  /// Returns true if an attempt may be sent. The caller must then call record().
  bool admit();
  /// Returns the number of state changes so far.
  std::uint64_t period() const { return period_; }
  /// Records the result of an attempt that was admitted in `period`.
  void record(std::uint64_t period, bool has_succeeded);

 private:
  struct Counts {
    std::int64_t calls = 0;
    std::int64_t failures = 0;
  };
  static constexpr std::int64_t kBuckets = 10;

  Counts& current_bucket();
  bool exceeds_failure_rate() const;
  bool are_trials_taken() const {
    return state_ == BreakerState::half_open && trials_started_ >= options_.trials;
  }
  void change_to(BreakerState state);

  sim::Node& node_;
  const Edge& edge_;
  const BreakerOptions& options_;
  sim::Condition changed_;
  BreakerState state_ = BreakerState::closed;
  std::uint64_t period_ = 0;
  sim::Duration changed_at_{};
  std::int64_t trials_started_ = 0;
  std::int64_t trials_passed_ = 0;
  std::array<Counts, kBuckets> buckets_{};  // A ring, each part of which is a tenth of the window.
  std::size_t bucket_ = 0;
  std::int64_t bucket_number_ = 0;  // The monotonic time of buckets_[bucket_], in bucket lengths.
};

}  // namespace ordeal::protocols::services
