#pragma once
// Describes what may keep the programs of a node from working; see Host::diagnose().

#include <sys/types.h>

#include <cstddef>
#include <string>
#include <vector>

namespace ordeal::sim::process {

/// A path that a program could not use.
struct PathProblem {
  std::string path;               ///< Absolute, in the sandbox.
  int error;                      ///< ENOENT, EROFS or EACCES.
  std::size_t other_folders = 0;  ///< The number of other folders that lacked a file of this name.
};

/// Threads that have the same name and wait in the same call, apart from addresses and times.
struct WaitingThreads {
  std::vector<pid_t> ids;
  std::string name;
  /// As strace(1) shows it, or e.g. "stopped by a signal" or "spinning at server+0x1a2b". Empty for
  /// threads that can run.
  std::string call;
};

struct Diagnosis {
  /// Most recent first. Omits the misses of searches, except in /proc, /sys and /dev.
  std::vector<PathProblem> paths;
  /// The calls that failed for lack of support, even as harmless probes, most recent first. Each is
  /// a name such as "openat2", with the arguments and the error if it depends on them. The
  /// probes that the C library makes in every program are omitted.
  std::vector<std::string> refused_calls;
  std::vector<WaitingThreads> threads;  ///< Oldest first.
};

}  // namespace ordeal::sim::process
