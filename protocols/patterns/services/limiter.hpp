#pragma once
// Limits the rate and the concurrency of the requests that a replica admits.

#include <deque>

#include "protocols/patterns/services/graph.hpp"

namespace ordeal::protocols::services {

class Limiter {
 public:
  explicit Limiter(const LimitOptions& options) : options_(options) {}

  /// Returns true if a request may start at the monotonic time `now`. The caller must then call
  /// release() when it ends. A refused request uses up nothing.
  bool try_acquire(sim::Duration now) {
    if (running_ >= options_.concurrency) return false;
    if (options_.per_minute != kUnlimited && !try_take_permit(now)) return false;
    ++running_;
    return true;
  }
  void release() { --running_; }

 private:
  bool try_take_permit(sim::Duration now);

  const LimitOptions& options_;
  std::int64_t running_ = 0;
  sim::Duration full_at_{};             // When the token bucket will be full again.
  std::deque<sim::Duration> expiries_;  // When each permit taken in the window is returned.
};

}  // namespace ordeal::protocols::services
