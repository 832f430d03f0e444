#pragma once
// Simulates the clocks of one node, which may disagree with true simulation time. Each node has a
// monotonic clock, which never goes backwards and drives timers and timeouts, and a wall clock,
// which gives the time of day and can be stepped. Both can have an offset and can drift by a number
// of parts per million (ppm).

#include <cstdint>

#include "sim/core/time.hpp"

namespace ordeal::sim {

/// The std::chrono clock type of wall-clock readings. Readings from two nodes can be compared, but
/// because of clock skew their order may differ from the true order.
struct WallClock {
  using rep = Duration::rep;
  using period = Duration::period;
  using duration = Duration;
  static constexpr bool is_steady = false;
};
using WallTime = std::chrono::time_point<WallClock, Duration>;

/// The monotonic clock and the wall clock of one node. Protocol code only reads them; the World and
/// injected faults adjust them.
class Clock {
 public:
  /// The wall-clock reading of a fault-free node at simulation time 0. It is one hour after the
  /// epoch so that a clock that is minutes behind does not read negative.
  static constexpr Duration kWallStart = std::chrono::hours(1);
  static constexpr std::int64_t kDriftMaxPpm = 500'000;

  explicit Clock(const Time& world_now) : world_now_(&world_now) {}

  /// Returns the time elapsed since an arbitrary point in this node's past. Never decreases, even
  /// across a restart.
  Duration monotonic() const { return monotonic_at(*world_now_); }
  /// Returns this node's time of day, which may be wrong and may jump.
  WallTime wall() const {
    ++wall_reads_;
    return WallTime{kWallStart + monotonic() + wall_offset_};
  }

  /// Returns the simulation time needed for this node's clock to advance by `local` at its current
  /// rate, i.e. the true length of a timer set for `local`. The result is rounded up, so that a
  /// timer never fires early by its own clock. It is capped at 2^62 ns, so that adding an
  /// "infinite" timeout to the current time does not overflow.
  Duration world_span(Duration local) const;
  /// Returns how far this node's clock advances during `world` of simulation time, rounded down.
  Duration local_span(Duration world) const;

  // For the World and fault injection
  /// Sets the drift rate from now on. For example, +100 gains 100 us per second.
  /// REQUIRES: |ppm| <= kDriftMaxPpm.
  void set_drift(std::int64_t ppm);
  std::int64_t drift_ppm() const { return drift_ppm_; }
  /// Steps the wall clock forwards or backwards by `step`. The monotonic clock is unaffected.
  void step_wall(Duration step) { wall_offset_ += step; }
  /// Returns the number of calls to wall() so far.
  std::uint64_t wall_reads() const { return wall_reads_; }
  /// freeze() stops both clocks, and thaw() restarts them from the same readings.
  void freeze();
  void thaw();
  bool is_frozen() const { return frozen_; }
  /// Returns how long the clocks have been frozen, or zero if they are running.
  Duration frozen_for() const { return frozen_ ? *world_now_ - base_world_ : Duration{}; }

 private:
  Duration monotonic_at(Time world) const;
  void rebase();

  const Time* world_now_;
  Time base_world_{};  // Simulation time at which the monotonic clock read base_local_.
  Duration base_local_{};
  // Fraction of base_local_ in millionths of a nanosecond, kept so that rounding errors do not
  // accumulate.
  std::int64_t base_parts_ = 0;
  Duration wall_offset_{};
  std::int64_t drift_ppm_ = 0;
  bool frozen_ = false;
  mutable std::uint64_t wall_reads_ = 0;
};

}  // namespace ordeal::sim
