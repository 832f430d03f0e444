#pragma once
// Pauses, stops and restarts a server on this machine. A server is the process that listens on a
// given port, together with its descendants.

#include <sys/types.h>

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/backends/record/local_process.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// The state of an asynchronous step, such as a shutdown, a restart or a shell command.
struct StepState {
  enum class Kind {
    running,
    done,
    failed,
    tainted,  ///< failed in a way that may have put false anomalies into the history
  };
  Kind kind = Kind::done;
  std::string error{};  ///< why it failed
};

class LocalServer {
 public:
  /// Finds the server that listens on `port`. Fails if there is none that this process may signal.
  static Result<LocalServer> find(int port);

  /// Returns a description such as "redis-server at port 6379".
  std::string name() const;

  /// Suspends all the server's processes, and blocks until all their threads have stopped.
  StepState pause();
  void resume();
  /// Kills all the server's processes at once, and blocks until they are gone.
  StepState kill();
  /// Signals the server to shut down cleanly. `signal` 0 selects SIGTERM, or SIGINT for PostgreSQL.
  void shut_down(int signal);
  /// Returns the state of shut_down() without blocking: `done` once the server has exited.
  StepState poll_shutdown();

  /// Returns true if the server has exited and its parent can be expected to reap it soon. A
  /// restart should wait until then: a new server would find the PID of the zombie in its lock file
  /// and conclude that the old server is still running. Does not block.
  bool is_awaiting_reaper();

  bool can_start() const { return image_.can_start(); }
  /// Restarts the server with its original settings (see ProcessImage), unless a supervisor has
  /// already done so. The new server outlives this process. Output that did not go to a file before
  /// is appended to `log_file`.
  void start(const std::string& log_file);
  /// Call this instead of start() if a user-supplied command restarts the server.
  void await_start();
  /// Returns the state of the restart without blocking: `done` while the restarted server is up,
  /// and `failed` if it exits or never listens.
  StepState poll_start();

 private:
  using Clock = std::chrono::steady_clock;

  LocalServer() = default;
  bool signal_all(int signal);
  bool is_gone() const;
  StepState verify_directory(pid_t pid);
  std::string output_since_start() const;

  int port_ = 0;
  ProcessImage image_;
  std::set<std::string> sockets_;
  std::vector<pid_t> processes_;  // the server first
  Clock::time_point deadline_;    // of the current step
  std::optional<Clock::time_point> zombie_since_;

  pid_t child_ = 0;            // started by start(), and not reaped yet
  std::optional<int> status_;  // of that child, once it has exited
  pid_t restarted_ = 0;        // the process that listens after the restart
  std::optional<Clock::time_point> listens_since_;
  std::vector<std::pair<std::string, off_t>> outputs_;  // files, with their sizes before start()
};

}  // namespace ordeal::tools
