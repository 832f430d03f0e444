#pragma once
// Supervises the traced program of one incarnation of a node, as systemd supervises a service of
// Type=exec. It serves both `exec` nodes and node groups, under these rules:
// - The program ends when its main process does. Its other processes are then killed.
// - Every process that is launched must become ready; see SupervisionCheck.
// - An exit, or the crash of any process, is a failure unless it has an excuse:
//
//   | excuse                   | exit code | other signal | SIGABRT           | other crash |
//   | a shutdown, or `restart` | yes       | yes          | no                | no          |
//   | a member's replacement   | yes       | yes          | no                | no          |
//   | a disk error within 5 s  | yes       | no           | if it is expected | no          |
//
//   An abort is expected of a child, because that is how PostgreSQL's give up, and with `restart`.
//   A shutdown does not excuse an exit after a bug; see ends_with_bug().
// - After a known failure, the program starts again, unless it has kept failing during its start.

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"
#include "tools/backends/supervisor/program_text.hpp"
#include "tools/backends/supervisor/supervision.hpp"
#include "tools/backends/supervisor/worker_errors.hpp"

namespace ordeal::tools {

/// An exit or a crash that has no excuse.
struct ProcessFailure {
  std::string description;  ///< Follows the program's name, e.g. "ended with exit code 1".
  std::vector<std::string> advice = {};  ///< Sentences about the likely cause, if one is known.
  std::optional<sim::process::ExitStatus> main_status = {};  ///< Unset if only a child has died.
  ExitCause cause = {};
  std::optional<sim::process::CrashedThread> crash = {};
};

class Supervisor {
 public:
  /// The callbacks run on a fiber of the node.
  struct Options {
    /// Starts the program again after an exit. It must call launch(), and may block.
    std::function<void()> start;
    /// Logs an event other than a failure, given as in ProcessFailure::description.
    std::function<void(const std::string& event)> log;
    std::function<void(const ProcessFailure&)> on_failure;
    /// If set, the program may exit by itself, and is started again after this delay.
    std::optional<sim::Duration> restart = {};
    bool restarts_after_success = true;  ///< If false, `restart` does not excuse the exit code 0.
    /// If set and true, an exit is treated as with `restart`: the node is being replaced.
    std::function<bool()> is_being_replaced = {};
    /// If set, returns true for a failure that must not end the run.
    std::function<bool(const ExitCause&)> is_known = {};
    /// If set, returns true if the shell that has run a child does not test its status.
    std::function<bool(const sim::process::ChildExit&)> is_unchecked = {};
  };

  /// REQUIRES: `supervision` outlives this object, which ends with the node's incarnation.
  Supervisor(sim::Node& node, Supervision& supervision, Options options);
  ~Supervisor();
  Supervisor(const Supervisor&) = delete;
  Supervisor& operator=(const Supervisor&) = delete;

  /// Starts `command` as the node's program, which is not ready until set_ready() is called. Throws
  /// std::system_error if it cannot be executed. REQUIRES: no earlier program is running.
  sim::process::JobId launch(sim::process::Host& host, sim::process::Command command);
  /// Returns the result of the last launch().
  sim::process::JobId job() const { return job_; }
  /// Records that the program has met its readiness condition. Returns false if that was known.
  bool set_ready();
  /// Requires set_ready() to be called again. Returns false, and does nothing, unless the program
  /// is running and ready.
  bool revoke_readiness();
  /// Counts the failure of a server behind a wrapper toward a crash loop, as with `restart`.
  void count_child_failure(const sim::process::ChildExit& child);
  /// Sets SupervisedNode::has_guarded_child_exit, unless a disk error excuses the exit or the
  /// wrapper ends too.
  void note_guarded_child_exit(sim::process::ExitStatus status);
  /// Returns the cause of the exit of `child` as far as the recent output shows it.
  ExitCause printed_cause(const sim::process::ChildExit& child) const;
  /// Sends `signal` to the main process, and kills the node when that has ended, or after 30 s.
  /// Blocks. `host` is the node's.
  void shut_down(sim::process::Host& host, int signal);

 private:
  struct RecentOutput {
    void add(std::string_view bytes, sim::Time now);
    /// Returns `text`, unless that is too old to explain an exit.
    std::string_view recent_text(sim::Time now) const;

    std::string text;  // Since the writers were last silent for a second.
    sim::Time written_at{};
  };

  // A child that has failed during the start, or has succeeded after such a failure.
  struct EarlyExit {
    int id;
    int newest_id;  // The highest id of a process at that time.
    std::string command;
    bool is_fork;
    sim::process::ExitStatus status;
    std::string output;
    std::optional<sim::process::CrashedThread> crash;
    bool is_child_of_python;
    sim::Time ended;
  };

  struct Polling {
    sim::Time first, last;
    std::optional<sim::Duration> first_interval = {};
  };

  bool is_starting() const { return state_.unready_since && !state_.is_rechecked; }
  void forget_output();
  sim::process::ExitStatus without_handler(sim::process::ExitStatus status);
  void on_main_exit(sim::process::ExitStatus status);
  void count_exit(sim::process::ExitStatus status, sim::Duration uptime);
  void on_disk_error();
  bool is_excused_by_disk(sim::process::ExitStatus status, bool may_abort) const;
  void excuse(const std::string& event);
  std::string logged_traceback() const;
  ValueMask value_mask() const;
  bool fail(ProcessFailure failure, sim::process::ExitStatus status, std::string_view output);
  void finish_shutdown();

  // In supervisor_children.cpp.
  void on_child_exit(const sim::process::ChildExit& child);
  FileReader file_reader() const;
  std::string take_output(const sim::process::ChildExit& child);
  bool has_exited_by_bug(sim::process::ExitStatus status, std::string_view output,
                         BugScope scope) const;
  bool is_unchecked(const sim::process::ChildExit& child) const;
  void on_wait(int child, bool is_poll);
  bool is_awaited(const EarlyExit& exit) const;
  bool is_replaced(const EarlyExit& failure) const;
  bool is_probe(const EarlyExit& failure, bool is_ready);
  void report_child(sim::process::ExitStatus status, std::string_view output);
  void note_early_exit(const sim::process::ChildExit& child, bool has_failed,
                       const std::string& output);
  void report_early_failures(bool is_ready);

  sim::Node& node_;
  Supervision& supervision_;
  SupervisedNode& state_;
  Options options_;
  sim::process::Host* host_ = nullptr;
  sim::process::JobId job_ = 0;
  sim::Time launched_at_{};
  RecentOutput last_output_;
  std::map<int, RecentOutput> process_output_, redirected_output_;  // By process.
  std::vector<EarlyExit> early_exits_;
  std::set<int> awaited_children_;          // During the start; see Command::on_wait.
  std::map<int, Polling> polled_children_;  // Likewise.
  ProgramText program_text_;
  std::optional<sim::process::CrashedThread> crash_;  // Set until the exit is reported.
  bool is_last_output_error_ = false;                 // It went to standard error.
  std::optional<sim::Time> child_failed_at_;
  int known_failures_ = 0;           // Since the program was last ready.
  bool has_had_disk_error_ = false;  // Since the last launch.
  int excuse_steps_left_ = 0;        // Until the last disk error is no excuse any more.
};

}  // namespace ordeal::tools
