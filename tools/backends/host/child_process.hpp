#pragma once
// Runs a user's program as a child process and exchanges lines of text with it, without
// interpreting them. Linux only.

#include <sys/types.h>

#include <chrono>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/host/thread_monitor.hpp"
#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {

class ChildProcess {
 public:
  /// Starts the program. `command` holds the program name, which is looked up in `PATH`, and its
  /// arguments. `variables` are "NAME=value" entries added to this process's environment. The
  /// program's stderr goes to the descriptor `errors`, and its working directory is `folder`.
  /// Throws `std::system_error`, naming the program, if it cannot be started.
  ChildProcess(const std::vector<std::string>& command, const std::vector<std::string>& variables,
               int errors, const std::string& folder = ".");
  ChildProcess(const ChildProcess&) = delete;
  ChildProcess& operator=(const ChildProcess&) = delete;
  /// Kills the program and its process group. If this process dies instead, for any reason, the
  /// program is killed immediately and its descendants end when they notice that their input is
  /// closed.
  ~ChildProcess();

  /// Writes `line` and a newline to the program's stdin. After `stop_at_output()`, it does not wait
  /// for a full pipe to drain, because only the caller can resume the program; `settle()` and
  /// `sample()` write the rest.
  void write_line(std::string line);
  /// Reads the program's output until the program is idle (`idle`), waits for a timer (`sleeping`),
  /// or exits. After `idle`, all of its earlier output has been read.
  ///
  /// Returns `busy` if the program is still busy after `settle_timeout` of CPU time, or
  /// `timeout_after_output` of CPU time after it wrote a line. Also stops reading once 16 MiB are
  /// buffered. A program suspended by `stop_at_output()` counts as `busy`.
  Activity settle(std::chrono::nanoseconds settle_timeout,
                  std::chrono::nanoseconds timeout_after_output = std::chrono::milliseconds(100));
  /// Waits up to `wait` for output, then samples the program's activity once and reads the
  /// available output.
  Activity sample(std::chrono::nanoseconds wait);
  /// Moves the next complete line that has been read into `line`. Returns false if there is none.
  bool take_line(std::string& line);
  /// Returns the output that has been read but not yet taken, such as a partial last line.
  std::string_view pending_output() const {
    return std::string_view(output_buffer_).substr(consumed_);
  }

  /// Returns true if the program has been seen to terminate.
  bool has_ended() const { return has_ended_; }
  /// Describes how the program terminated, e.g. "exit code 1" or "signal 11 (Segmentation fault)".
  std::string exit_description() const;
  /// Returns the exit code and the signal of that description, of which at least one is 0.
  std::pair<int, int> exit_status() const;
  /// Closes the program's stdin, which typically makes it flush any buffered output.
  void close_input();

  void stop() const;  ///< suspends the program (SIGSTOP)
  void resume();      ///< resumes the program (SIGCONT)

  /// From now on, suspends the program after each write to stdout until `resume()` is called. When
  /// a line is read, the code that follows the write has therefore not run yet.
  void stop_at_output();
  bool has_stopped_at_output() const { return has_stopped_; }

 private:
  bool flush_input();
  bool read_output();
  bool is_full() const;
  void poll_exit();
  void wait_for_stop();
  void wait_for_output(std::chrono::nanoseconds span) const;

  pid_t id_ = -1;
  Descriptor input_;
  Descriptor stdin_read_end_;  // read end of stdin; avoids EPIPE if the program dies
  Descriptor output_;
  std::unique_ptr<ThreadMonitor> threads_;
  std::vector<char> buffer_;  // on the heap: the caller's stack may be small
  std::string unwritten_;     // input that did not fit into the pipe
  std::string output_buffer_;
  std::size_t consumed_ = 0;  // bytes of `output_buffer_` already consumed
  bool stops_at_output_ = false;
  bool has_stopped_ = false;
  bool has_ended_ = false;
  int status_ = 0;
};

}  // namespace ordeal::tools
