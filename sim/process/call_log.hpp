#pragma once
// Lets a command observe every system call of traced programs. Like ProgramLimits, the log belongs
// to this process and not to a scenario. It is no part of the trace, and does not change a run.

#include <sys/types.h>

#include <functional>
#include <string>

#include "sim/core/time.hpp"

namespace ordeal::sim::process {

/// A system call, the delivery of a signal, a thread pause, or the end of a process.
struct CallLogEntry {
  Time time;
  std::string node;
  pid_t thread;             ///< Inside the sandbox. For the end of a process, its id.
  std::string thread_name;  ///< Empty for the end of a process.
  std::string text;         ///< E.g. `close(3) = 0`, `--- SIGCHLD ---` or `+++ exit code 1 +++`.
};

/// Returns the receiver of the log, which is empty at first. The threads that are created while it
/// is set stop at every call, and so run several times as slowly.
inline std::function<void(const CallLogEntry&)>& call_log() {
  static std::function<void(const CallLogEntry&)> receiver;
  return receiver;
}

}  // namespace ordeal::sim::process
