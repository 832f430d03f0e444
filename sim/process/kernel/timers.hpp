#pragma once
// Defines the timers of a host. They expire in the order of their due times, and then of their
// creation, but only when the run loop calls expire().

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "sim/process/kernel/counters.hpp"
#include "sim/process/kernel/guest_clock.hpp"

namespace ordeal::sim::process {

class IntervalTimer;

/// The due time on the monotonic clock, and a sequence number.
using TimerId = std::pair<Duration, std::uint64_t>;

class Timers {
 public:
  /// Both arguments must outlive this object.
  Timers(const GuestClock& clock, Sequence& sequence) : clock_(clock), sequence_(sequence) {}

  /// Schedules `action` for `due`, on the monotonic clock. It may add and cancel timers.
  TimerId add(Duration due, std::function<void()> action);
  /// Resets `timer`, which may be empty or have expired.
  void cancel(std::optional<TimerId>& timer);
  void clear() { pending_.clear(); }
  /// Runs the actions of all timers that are due.
  void expire();
  /// Returns the earliest due time, or nullopt if there is no timer.
  std::optional<Duration> next_due() const;
  /// Moves the deadlines that are readings of the wall clock, after that has been stepped.
  void follow_step(Duration step);

  void set_slack(Duration slack) { slack_ = slack; }
  /// Lengthens a timeout to the timer resolution of this incarnation.
  Duration with_slack(Duration timeout) const { return std::max(timeout, slack_); }

 private:
  friend class IntervalTimer;

  const GuestClock& clock_;
  Sequence& sequence_;
  Duration slack_{};
  std::vector<IntervalTimer*> wall_timers_;  // Oldest first.
  std::map<TimerId, std::function<void()>> pending_;
};

/// Returns the processor time of a thread or a process.
using ProcessorClock = std::function<Duration()>;

/// A one-shot or periodic timer on the monotonic clock, or on a ProcessorClock. It stops when
/// destroyed.
class IntervalTimer {
 public:
  /// `action` receives the number of periods that have ended since it was last called.
  IntervalTimer(Timers& timers, bool is_wall_clock, std::function<void(std::uint64_t)> action,
                ProcessorClock processor_clock = {})
      : timers_(timers),
        is_wall_clock_(is_wall_clock),
        action_(std::move(action)),
        processor_clock_(std::move(processor_clock)) {}
  IntervalTimer(const IntervalTimer&) = delete;
  IntervalTimer& operator=(const IntervalTimer&) = delete;
  ~IntervalTimer() { stop(); }

  /// Returns the period and the remaining time, as timer_gettime(2) does.
  itimerspec get() const;
  /// Starts or stops the timer, as timer_settime(2) does.
  void set(const itimerspec& setting, bool is_absolute);

  std::uint64_t overruns = 0;  ///< See timer_getoverrun(2).

 private:
  friend class Timers;

  void follow_step(Duration step);
  Duration now() const {
    return processor_clock_ ? processor_clock_() : timers_.clock_.monotonic();
  }
  void stop();
  void schedule(Duration due);

  Timers& timers_;
  bool is_wall_clock_;
  std::function<void(std::uint64_t)> action_;
  ProcessorClock processor_clock_;
  std::optional<TimerId> timer_;
  Duration due_{};  // A value of now().
  Duration period_{};
};

}  // namespace ordeal::sim::process
