#pragma once
// A server on this machine: the process that listens at a port, and its descendants.

#include <sys/types.h>

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/record/local_process.hpp"

namespace ordeal::tools {

/// The state of a step that takes time: a shutdown, a restart, a command.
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
  /// Finds the server at a port that the user named. Sets `error` if there is none that we may
  /// signal; no other function may be called then.
  LocalServer(int port, std::string& error);

  /// "redis-server at port 6379"
  std::string name() const;

  /// Stops all its processes, and returns when all their threads have stopped.
  StepState pause();
  void resume();
  /// Kills all its processes at once, and returns when they are gone.
  StepState kill();
  /// Signals the server to shut down cleanly. `signal` 0 selects SIGTERM, or SIGINT for PostgreSQL.
  void shut_down(int signal);
  /// Does not block. Done when the server has exited after shut_down().
  StepState poll_shutdown();

  /// Does not block. Whether it has exited and its parent can be expected to reap it soon. A new
  /// server would take the zombie in its lock file for a running server.
  bool is_awaiting_reaper();

  bool can_start() const { return image_.can_start(); }
  /// Starts it as it was (see ProcessImage), unless a supervisor has done so. It outlives us.
  /// Output that did not go to a file before is appended to `log_file`.
  void start(const std::string& log_file);
  /// Like start(), if a command of the user starts the server.
  void await_start();
  /// Does not block. Done while the restarted server is up; failed if it exits or never listens.
  StepState poll_start();

 private:
  using Clock = std::chrono::steady_clock;

  bool signal_all(int signal);
  bool is_gone() const;
  StepState verify_directory(pid_t pid);
  std::string output_since_start() const;

  int port_;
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
