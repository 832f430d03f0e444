#pragma once
// Runs a user-supplied client of the system under test. The program receives each operation as one
// line and replies with the outcome as one line.

#include <sys/types.h>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/support/descriptor.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// A running program in its own process group, connected by pipes. Its descendants are killed with
/// it.
class ClientProcess {
 public:
  ClientProcess() = default;
  ClientProcess(const ClientProcess&) = delete;
  ClientProcess& operator=(const ClientProcess&) = delete;
  /// Kills the process group without waiting; `reap_killed_clients()` reaps the process later.
  ~ClientProcess();

  /// Starts `command`, with stderr redirected to the descriptor `stderr_fd`. Call this first, once.
  Status start(const std::vector<std::string>& command, int stderr_fd);
  /// Returns a descriptor that becomes readable when the program writes output or exits.
  int output() const { return from_.number(); }

  /// Writes `line`, which must include its newline. Returns false if the program's stdin is closed.
  bool send_line(std::string_view line);
  /// Returns the next line of output without blocking. Returns nullopt if there is no complete line
  /// yet or the program has exited; see `has_ended()`.
  std::optional<std::string> read_line();
  bool has_ended() const { return has_ended_; }
  /// Returns true if more output was received after the line last returned by `read_line()`.
  bool has_buffered_output() const { return !text_.empty(); }

 private:
  pid_t pid_ = -1;
  Descriptor to_;
  Descriptor from_;
  bool has_ended_ = false;
  std::string text_;
};

/// Starts a process in a new process group with the given stdin, stdout and stderr. Returns its
/// PID.
Result<pid_t> start_process(const std::vector<std::string>& command, int in, int out, int err);

/// Reaps killed client processes that have exited. Does not block.
void reap_killed_clients();

}  // namespace ordeal::tools
