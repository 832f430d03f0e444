#pragma once
// Manages a child process that runs seeds for its parent. They communicate over two pipes: the
// parent sends 8-byte seeds, and the worker replies with frames consisting of a type letter, a
// length and a JSON record. A worker exits when its parent is gone.

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/search/sweep.hpp"

namespace ordeal::tools {

/// The parent's handle to a worker. No process exists until start() is called.
class Worker {
 public:
  /// Forks the worker. `foreign` lists the file descriptors of other workers, which the child must
  /// close. Throws std::system_error on failure.
  void start(const SweepOptions& seeds, const std::vector<int>& foreign);
  /// Kills the process, if any, and closes the pipes.
  void terminate();

  /// Sends `seed` to the worker to be run.
  void assign(std::uint64_t seed);
  /// Returns the next record received, if any. Never blocks.
  std::optional<RunRecord> receive();

  /// Returns the seeds sent but not yet answered, starting with the one that is running.
  const std::vector<std::uint64_t>& pending() const { return pending_; }
  /// Returns true if the worker has closed its pipe, i.e. it has exited or is exiting.
  bool has_ended() const { return ended_; }
  /// Returns true if the worker sent the record of its fatal run (e.g. a livelock) before dying.
  bool reported_crash() const { return reported_crash_; }
  /// Waits for the process and describes its end, e.g. "was killed by signal 11 (Segmentation
  /// fault)", followed by its last line on stderr, if any.
  /// REQUIRES: has_ended().
  std::string cause_of_death();

  /// The descriptors to poll for the worker's records and for its stderr, respectively.
  int output() const { return from_worker_; }
  int stderr_fd() const { return worker_errors_; }
  void add_descriptors(std::vector<int>& list) const;

 private:
  void read_available();
  void forward_stderr();

  pid_t process_ = -1;
  int to_worker_ = -1;
  int from_worker_ = -1;
  int worker_errors_ = -1;
  std::string stderr_tail_;  // tail of the worker's stderr, which is also forwarded
  std::vector<std::uint64_t> pending_;
  std::string received_;
  bool ended_ = false;
  bool reported_crash_ = false;
};

}  // namespace ordeal::tools
