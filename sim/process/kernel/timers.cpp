#include "sim/process/kernel/timers.hpp"

#include "sim/process/platform/call_result.hpp"

namespace ordeal::sim::process {

TimerId Timers::add(Duration due, std::function<void()> action) {
  require(action != nullptr, "a timer has an action");
  return pending_.emplace(TimerId{due, sequence_.next()}, std::move(action)).first->first;
}

void Timers::cancel(std::optional<TimerId>& timer) {
  if (timer) pending_.erase(*timer);
  timer.reset();
}

void Timers::expire() {
  while (!pending_.empty() && *next_due() <= clock_.monotonic())
    pending_.extract(pending_.begin()).mapped()();
}

std::optional<Duration> Timers::next_due() const {
  if (pending_.empty()) return std::nullopt;
  return pending_.begin()->first.first;
}

void Timers::follow_step(Duration step) {
  for (IntervalTimer* timer : wall_timers_) timer->follow_step(step);
}

itimerspec IntervalTimer::get() const {
  const Duration left = timer_ ? std::max(due_ - now(), Duration(1)) : Duration();
  return {timespec_of(period_), timespec_of(left)};
}

void IntervalTimer::set(const itimerspec& setting, bool is_absolute) {
  const Duration value = duration_of(setting.it_value);
  period_ = duration_of(setting.it_interval);
  stop();
  if (value == Duration::zero()) return;
  if (is_wall_clock_ && is_absolute) timers_.wall_timers_.push_back(this);
  const Duration reading = is_wall_clock_ ? timers_.clock_.wall() : now();
  schedule(now() + (is_absolute ? value - reading : value));
}

void IntervalTimer::follow_step(Duration step) {
  if (!timer_) return;
  const Duration due = timer_->first - step;
  timers_.cancel(timer_);
  schedule(due);
}

void IntervalTimer::stop() {
  timers_.cancel(timer_);
  std::erase(timers_.wall_timers_, this);
}

// Processor time passes no faster than the monotonic clock, so it is checked at the earliest time
// at which it can be due, but at most once in each tick of the kernel.
void IntervalTimer::schedule(Duration due) {
  require(!timer_, "an interval timer has at most one deadline");
  constexpr Duration kTick = std::chrono::milliseconds(4);
  due_ = due;
  const Duration check =
      processor_clock_ ? timers_.clock_.monotonic() + std::max(due - now(), kTick) : due;
  timer_ = timers_.add(check, [this, due] {
    timer_.reset();
    if (processor_clock_ && now() < due) return schedule(due);
    require(now() >= due, "a timer does not expire early");
    const bool repeats = period_ > Duration::zero();
    const std::int64_t periods = repeats ? (now() - due) / period_ + 1 : 1;
    if (repeats) schedule(due + periods * period_);
    action_(static_cast<std::uint64_t>(periods));
  });
}

}  // namespace ordeal::sim::process
