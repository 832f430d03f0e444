#pragma once
// Implements the phi accrual failure detector (N. Hayashibara et al., 2004), which outputs a
// suspicion level instead of a boolean. At phi = 3, a live node stays silent this long with
// probability 10^-3. The level is computed from recent heartbeat inter-arrival times, so the
// detector waits longer on a bad link. As in Cassandra (A. Lakshman, P. Malik 2010, section 5.3.1),
// the inter-arrival times are assumed to be exponentially distributed.

#include <array>
#include <cstdint>
#include <numeric>

#include "sim/core/time.hpp"

namespace ordeal::protocols::gossip {

/// A sliding window of one node's heartbeat inter-arrival times, measured on the receiver's
/// monotonic clock.
class ArrivalWindow {
 public:
  /// Initializes the window as if a heartbeat had arrived every `period` until `now`.
  ArrivalWindow(sim::Duration now, sim::Duration period) : last_(now) { intervals_.fill(period); }

  /// Records a heartbeat. The interval since the previous heartbeat is added to the window unless
  /// it exceeds `interval_max`.
  void add(sim::Duration now, sim::Duration interval_max) {
    if (silence(now) <= interval_max) intervals_[count_++ % kWindow] = silence(now);
    last_ = now;
  }
  /// Returns the time since the last heartbeat.
  sim::Duration silence(sim::Duration now) const { return now - last_; }
  /// Returns true if the suspicion level, -log10(e^(-silence / mean)), has reached `phi`.
  bool reaches(std::int64_t phi, sim::Duration now) const {
    constexpr std::int64_t kLogOfTenPerMille = 2303;
    const sim::Duration mean =
        std::reduce(intervals_.begin(), intervals_.end()) / std::ssize(intervals_);
    return silence(now) / phi >= mean * kLogOfTenPerMille / 1000;
  }

 private:
  static constexpr std::size_t kWindow = 32;

  sim::Duration last_;
  std::array<sim::Duration, kWindow> intervals_{};
  std::size_t count_ = 0;
};

}  // namespace ordeal::protocols::gossip
