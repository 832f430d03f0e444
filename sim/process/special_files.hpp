#pragma once
// Emulates the small kinds of file: standard output, /dev/urandom, eventfd(2), timerfd_create(2)
// and signalfd(2).

#include <functional>
#include <memory>
#include <optional>

#include "sim/process/file.hpp"

namespace ordeal::sim::process {

/// The standard output or standard error of a job. See Command::on_output.
class OutputFile final : public File {
 public:
  OutputFile(System& system, std::shared_ptr<Job> job, int stream);
  std::uint32_t poll(Thread&) override { return POLLOUT; }
  Result write(std::string_view bytes) override;

 private:
  std::shared_ptr<Job> job_;
  int stream_;
};

class RandomFile final : public File {
 public:
  using File::File;
  Result read(std::string& out, std::size_t limit, bool peek) override;
  Result write(std::string_view bytes) override { return static_cast<Result>(bytes.size()); }
  mode_t type() const override { return 0; }
  bool has_simulated_contents() const override { return true; }
};

class EventFile final : public File {
 public:
  EventFile(System& system, std::uint64_t count, bool is_semaphore)
      : File(system), count_(count), is_semaphore_(is_semaphore) {}
  std::uint32_t poll(Thread& thread) override;
  Result read(std::string& out, std::size_t limit, bool peek) override;
  Result write(std::string_view bytes) override;

 private:
  std::uint64_t count_;
  bool is_semaphore_;
};

/// Returns the processor time of a thread or a process.
using ProcessorClock = std::function<Duration()>;

/// A one-shot or periodic timer on the monotonic clock, or on a ProcessorClock. It stops when
/// destroyed.
class IntervalTimer {
 public:
  /// `action` receives the number of periods that have ended since it was last called.
  IntervalTimer(System& system, bool is_wall_clock, std::function<void(std::uint64_t)> action,
                ProcessorClock processor_clock = {})
      : system_(system),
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
  /// Moves the deadline after the wall clock has been stepped; see System::wall_timers.
  void follow_step(Duration step);

  std::uint64_t overruns = 0;  ///< See timer_getoverrun(2).

 private:
  Duration now() const { return processor_clock_ ? processor_clock_() : system_.monotonic(); }
  void stop();
  void schedule(Duration due);

  System& system_;
  bool is_wall_clock_;
  std::function<void(std::uint64_t)> action_;
  ProcessorClock processor_clock_;
  std::optional<TimerId> timer_;
  Duration due_{};  // A value of now().
  Duration period_{};
};

class TimerFile final : public File {
 public:
  TimerFile(System& system, bool is_wall_clock);
  std::uint32_t poll(Thread&) override { return expirations > 0 ? POLLIN : 0; }
  Result read(std::string& out, std::size_t limit, bool peek) override;

  IntervalTimer timer;
  std::uint64_t expirations = 0;
};

/// The descriptor is real, and the kernel performs a read once a signal is pending.
class SignalFile final : public File {
 public:
  using File::File;
  std::uint32_t poll(Thread& thread) override;
  void on_signal() override { changed(POLLIN); }

  SignalSet signals = 0;
};

}  // namespace ordeal::sim::process
