#include "sim/process/special_files.hpp"

#include <cstring>

#include "sim/process/call.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::uint64_t kEventCountMax = ~std::uint64_t{0} - 1;

// Reads a counter of eight bytes, which is reduced by `taken`.
Result take_count(std::uint64_t& count, std::uint64_t taken, std::string& out, std::size_t limit) {
  if (limit < sizeof count) return -EINVAL;
  if (count == 0) return -EAGAIN;
  require(taken <= count, "a read takes no more than a counter holds");
  out.assign(reinterpret_cast<const char*>(&taken), sizeof taken);
  count -= taken;
  return sizeof count;
}

}  // namespace

OutputFile::OutputFile(System& system, std::shared_ptr<Job> job, int stream)
    : File(system), job_(std::move(job)), stream_(stream) {
  flags = O_WRONLY;
}

Result OutputFile::write(std::string_view bytes) {
  system().defer([job = job_, stream = stream_, text = std::string(bytes), &host = system(),
                  writer = system().caller->process.id] {
    host.last_writer = writer;
    if (!job->is_abandoned && job->command.on_output) job->command.on_output(stream, text);
  });
  return static_cast<Result>(bytes.size());
}

Result RandomFile::read(std::string& out, std::size_t limit, bool /*peek*/) {
  constexpr std::size_t kBytesMax = 1 << 25;  // As for getrandom(2).
  out = system().random_bytes(std::min(limit, kBytesMax));
  return std::ssize(out);
}

std::uint32_t EventFile::poll(Thread&) {
  return (count_ > 0 ? POLLIN : 0U) | (count_ < kEventCountMax ? POLLOUT : 0U);
}

Result EventFile::read(std::string& out, std::size_t limit, bool /*peek*/) {
  const Result result = take_count(count_, is_semaphore_ ? 1 : count_, out, limit);
  if (result > 0) changed(POLLOUT);
  return result;
}

Result EventFile::write(std::string_view bytes) {
  std::uint64_t added = 0;
  if (bytes.size() != sizeof added) return -EINVAL;
  std::memcpy(&added, bytes.data(), sizeof added);
  if (added > kEventCountMax) return -EINVAL;
  if (added > kEventCountMax - count_) return -EAGAIN;
  count_ += added;
  changed(POLLIN);
  return sizeof added;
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
  if (is_wall_clock_ && is_absolute) system_.wall_timers.push_back(this);
  const Duration reading = is_wall_clock_ ? system_.wall() : now();
  schedule(now() + (is_absolute ? value - reading : value));
}

void IntervalTimer::follow_step(Duration step) {
  if (!timer_) return;
  const Duration due = timer_->first - step;
  system_.cancel_timer(timer_);
  schedule(due);
}

void IntervalTimer::stop() {
  system_.cancel_timer(timer_);
  std::erase(system_.wall_timers, this);
}

// Processor time passes no faster than the monotonic clock, so it is checked at the earliest time
// at which it can be due, but at most once in each tick of the kernel.
void IntervalTimer::schedule(Duration due) {
  require(!timer_, "an interval timer has at most one deadline");
  constexpr Duration kTick = std::chrono::milliseconds(4);
  due_ = due;
  const Duration check =
      processor_clock_ ? system_.monotonic() + std::max(due - now(), kTick) : due;
  timer_ = system_.add_timer(check, [this, due] {
    timer_.reset();
    if (processor_clock_ && now() < due) return schedule(due);
    require(now() >= due, "a timer does not expire early");
    const bool repeats = period_ > Duration::zero();
    const std::int64_t periods = repeats ? (now() - due) / period_ + 1 : 1;
    if (repeats) schedule(due + periods * period_);
    action_(static_cast<std::uint64_t>(periods));
  });
}

TimerFile::TimerFile(System& system, bool is_wall_clock)
    : File(system), timer(system, is_wall_clock, [this](std::uint64_t periods) {
        expirations += periods;
        changed(POLLIN);
      }) {}

Result TimerFile::read(std::string& out, std::size_t limit, bool /*peek*/) {
  return take_count(expirations, expirations, out, limit);
}

std::uint32_t SignalFile::poll(Thread& thread) {
  return thread.may_have_signals && (thread.tracee.pending_signals() & signals) != 0 ? POLLIN : 0;
}

}  // namespace ordeal::sim::process
