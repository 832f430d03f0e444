#pragma once
// Manages a child process that runs seeds for its parent. They communicate over a socket: the
// parent sends 8-byte seeds, and the worker replies with a length and an encoded record for each. A
// worker exits when its parent closes the socket or is gone.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/support/descriptor.hpp"
#include "tools/core/support/forked_task.hpp"
#include "tools/core/sweep/sweep.hpp"

namespace ordeal::tools {

/// The parent's handle to a worker. No process exists until start() is called.
class Worker {
 public:
  /// Forks the worker. `foreign` lists the file descriptors of other workers, which the child must
  /// close. If `probes_first` is set, the first seed runs with a probe (see guarded_run.hpp).
  /// Throws std::system_error on failure.
  void start(const SweepOptions& seeds, const std::vector<int>& foreign, bool probes_first);
  /// Ends the process, if any, and closes its descriptors.
  void terminate();

  /// Sends `seed` to the worker to be run.
  void assign(std::uint64_t seed);
  /// Reads the records that have arrived. Never blocks.
  std::vector<RunRecord> receive();
  /// Copies the worker's standard error to ours. Never blocks.
  void forward_stderr();

  /// Returns the seeds sent but not yet answered, starting with the one that is running.
  const std::vector<std::uint64_t>& pending() const { return pending_; }
  /// Returns the time since the running seed began, or zero if there is none.
  sim::Duration running_time() const;
  /// Returns true if the worker has closed its socket, i.e. it has exited or is exiting.
  bool has_ended() const { return ended_; }
  /// Waits for the process and describes its end.
  /// REQUIRES: has_ended().
  WorkerDeath cause_of_death();

  /// The descriptors to poll for the worker's records and for its stderr, respectively.
  int socket() const { return socket_.number(); }
  int stderr_fd() const { return errors_.number(); }

 private:
  ForkedTask process_;
  Descriptor socket_;
  Descriptor errors_;
  std::string stderr_tail_;  // tail of the worker's stderr, which is also forwarded
  std::vector<std::uint64_t> pending_;
  std::chrono::steady_clock::time_point running_since_;
  std::string received_;
  bool ended_ = false;
};

}  // namespace ordeal::tools
