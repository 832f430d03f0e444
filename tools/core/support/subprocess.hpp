#pragma once
// Starts other programs. All of sim's subprocesses start here, and none of them inherits a file
// descriptor other than stdin, stdout and stderr. Linux only.

#include <sys/types.h>

#include <array>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {

/// Both ends of a close-on-exec pipe.
struct Pipe {
  Descriptor read_end;
  Descriptor write_end;
};

/// Returns a new pipe, or nullopt with errno set.
std::optional<Pipe> open_pipe();

/// The process group of a subprocess. Outside ours, it does not receive the terminal's Ctrl-C, and
/// kill(-pid) reaches its descendants.
enum class ProcessGroup { inherited, new_group, new_session };

struct SubprocessOptions {
  std::vector<std::string> argv;  ///< must not be empty
  /// The executable; empty means argv[0]. A name without a slash is looked up in our `PATH`.
  std::string program{};
  std::string directory{};  ///< working directory; empty means ours
  /// The complete environment, as "NAME=value" entries; nullopt means ours.
  std::optional<std::vector<std::string>> environment{};
  /// The descriptors that become stdin, stdout and stderr; -1 means ours.
  std::array<int, 3> stdio = {-1, -1, -1};
  ProcessGroup group = ProcessGroup::inherited;
  /// Signals that are unblocked and reset to their default action. A subprocess otherwise inherits
  /// the signals that we ignore.
  std::vector<int> default_signals{};
  /// Whether the kernel kills the subprocess when the thread that started it exits.
  bool dies_with_parent = false;
  /// Runs in the subprocess just before exec, and must not allocate. Returns null, or describes the
  /// step that failed and leaves errno set. If this hook is set, start_subprocess() does not wait
  /// for exec: a subprocess that fails prints the reason to its stderr and exits with 127.
  std::function<const char*()> before_exec{};
};

/// Starts a subprocess and returns its PID, which the caller must reap. Returns -1 with errno set
/// if the program cannot be started.
pid_t start_subprocess(const SubprocessOptions& options);

/// Blocks until the subprocess has terminated, and reaps it. Returns true if it exited with 0.
bool wait_for_subprocess(pid_t pid);

/// Returns our environment with the "NAME=value" entries of `variables` added or replaced.
std::vector<std::string> environment_with(const std::vector<std::string>& variables);

}  // namespace ordeal::tools
