#pragma once
// Emulates the small kinds of file: standard output, /dev/urandom, eventfd(2), timerfd_create(2)
// and signalfd(2).

#include <functional>
#include <memory>
#include <optional>

#include "sim/process/kernel/file.hpp"

namespace ordeal::sim::process {

/// The standard output or standard error of a job. See Command::on_output.
class OutputFile final : public File {
 public:
  OutputFile(GuestKernel& kernel, std::shared_ptr<Job> job, int stream);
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
  EventFile(GuestKernel& kernel, std::uint64_t count, bool is_semaphore)
      : File(kernel), count_(count), is_semaphore_(is_semaphore) {}
  std::uint32_t poll(Thread& thread) override;
  Result read(std::string& out, std::size_t limit, bool peek) override;
  Result write(std::string_view bytes) override;

 private:
  std::uint64_t count_;
  bool is_semaphore_;
};

class TimerFile final : public File {
 public:
  TimerFile(GuestKernel& kernel, bool is_wall_clock);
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
