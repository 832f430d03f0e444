#pragma once
// Handles SIGINT, SIGTERM, SIGQUIT and, except under nohup, SIGHUP during a run in real time. The
// first signal stops the workload; in a recording, the second also stops waiting for pending
// operations.

#include <csignal>
#include <vector>

namespace ordeal::tools {

/// Installs the handlers for its lifetime. Only one instance may exist at a time. It also ignores
/// SIGPIPE, so that writing to a client that has exited does not terminate this process.
class StopSignal {
 public:
  StopSignal();
  StopSignal(const StopSignal&) = delete;
  StopSignal& operator=(const StopSignal&) = delete;
  ~StopSignal();

  static int first();  ///< the first signal received, or 0
  /// Returns true once a second signal has been received.
  static bool is_urgent();

 private:
  std::vector<std::pair<int, struct sigaction>> old_;
};

}  // namespace ordeal::tools
