#pragma once
// Runs a function in a copy of this process. To start another program, see subprocess.hpp.

#include <sys/types.h>

#include <functional>
#include <optional>
#include <utility>

namespace ordeal::tools {

/// Writes the buffers of standard output and standard error.
void flush_streams();

/// How a process has ended.
struct ProcessEnd {
  int signal = 0;     ///< the signal that killed it, or 0 if it exited
  int exit_code = 0;  ///< 0 if it was killed
};

/// Owns a forked process. The destructor kills it unless it has ended, and reaps it.
class ForkedTask {
 public:
  ForkedTask() = default;
  /// Flushes the streams and forks. The child calls `work`, and exits with its result without
  /// running destructors, or with code 70 if `work` throws. With `dies_with_parent`, it is killed
  /// when the calling thread exits. If there is no child, is_started() is false and errno is set.
  explicit ForkedTask(const std::function<int()>& work, bool dies_with_parent = true);
  ForkedTask(ForkedTask&& other) noexcept { *this = std::move(other); }
  ForkedTask& operator=(ForkedTask&& other) noexcept;
  ~ForkedTask();

  bool is_started() const { return pid_ > 0; }
  pid_t pid() const { return pid_; }
  /// Sends `signal` to the process, unless it is known to have ended.
  void kill(int signal) const;
  /// Reaps the process if it has ended, without blocking. Returns end().
  const std::optional<ProcessEnd>& poll();
  /// Blocks until the process has ended, and reaps it. Returns zeros if it was never started.
  ProcessEnd wait();
  /// Returns the end that poll() or wait() has seen, if any. Makes no system call.
  const std::optional<ProcessEnd>& end() const { return end_; }

 private:
  void reap(int flags);

  pid_t pid_ = -1;
  std::optional<ProcessEnd> end_;
};

}  // namespace ordeal::tools
