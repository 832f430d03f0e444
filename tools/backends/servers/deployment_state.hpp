#pragma once
// Holds what the servers, the clients and the properties of one run share.

#include <array>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/backends/servers/deployment.hpp"
#include "tools/backends/servers/node_files.hpp"
#include "tools/backends/supervisor/launcher.hpp"
#include "tools/backends/supervisor/supervisor.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/scenario/failure_key.hpp"

namespace ordeal::tools {

class TwinCheck;

/// Trace event: a server's process crashed, or exited although no fault explains that.
struct ServerFailed {
  std::string reason;  ///< E.g. "ended with exit code 1".
};
BOOST_DESCRIBE_STRUCT(ServerFailed, (), (reason))

/// Splits a stream of bytes into lines.
class LineBuffer {
 public:
  /// Adds `bytes` and returns the lines that are now complete, without their line ends.
  std::vector<std::string> add(std::string_view bytes);
  /// Returns the bytes after the last line end.
  const std::string& rest() const { return rest_; }
  /// Removes and returns the bytes after the last line end.
  std::string take_rest() { return std::exchange(rest_, {}); }

 private:
  std::string rest_;
};

class DeploymentState {
 public:
  /// The lengths of quoted logs: in general, and for the server whose start has failed.
  static constexpr std::size_t kUsualLogLines = 12;
  static constexpr std::size_t kStartLogLines = 60;

  /// Returns the state of the cluster's run. REQUIRES: the backend has prepared `cluster`.
  static std::shared_ptr<DeploymentState> of(const protocols::Cluster& cluster);
  /// Starts no process.
  DeploymentState(Deployment deployment, const Scenario& scenario, Variables settings);

  /// Has the group of the test runner; see with_test_runner(). For a built-in driver, the client's
  /// command has the first arguments of tools/core/cli/child_modes.hpp, up to ISOLATION.
  /// The twin's client is that of twin_program().
  const Deployment& deployment() const { return deployment_; }
  const std::string& workload() const { return workload_; }
  const Variables& settings() const { return settings_; }
  const Launcher& launcher() const { return launcher_; }
  /// Returns true if the scenario lists this violation of the property `check` as a known failure.
  bool is_known(const std::string& check, const protocols::ViolationKey& key) const;
  bool has_known_failures() const { return !known_failures_.empty(); }
  /// Returns a number that changes whenever a fault erases the results of `files` and `setup`.
  std::uint64_t disk_generation(sim::Node& node);
  /// See Launcher::host().
  sim::process::Host& host(sim::Node& node);
  /// Returns `text` with the placeholders expanded for `node`, a server or a client.
  std::string expand(const sim::Node& node, const std::string& text) const;

  /// Returns the command for `arguments` on `node`, with the variables of its group or of the
  /// clients. Its output goes to the node's log, and then to `on_line` unless that is null.
  /// On a client's node, `program` selects other variables than those of Deployment::client.
  sim::process::Command command(sim::Node& node, const Arguments& arguments,
                                std::function<void(const std::string&)> on_line = nullptr,
                                const ClientProgram* program = nullptr);
  /// Starts `command`, under `supervisor` unless that is null. Fails the run if its program cannot
  /// be executed.
  /// REQUIRES: called from a fiber of `node`.
  sim::process::JobId start(sim::Node& node, sim::process::Command command,
                            Supervisor* supervisor = nullptr);
  /// Starts `command`, blocks until it has ended, and returns the status of its main process. Its
  /// other processes get a second to end. After `timeout`, calls `on_timeout` unless that is null,
  /// kills the command and returns nothing.
  std::optional<sim::process::ExitStatus> run(sim::Node& node, sim::process::Command command,
                                              sim::Duration timeout,
                                              const std::function<void()>& on_timeout = nullptr);
  /// The output of a command that prints a server's state.
  struct Reading {
    bool is_success() const { return status && status->is_success(); }
    bool has_text() const { return is_success() && text.find_first_not_of(" \t\r\n") != text.npos; }

    std::string text;
    std::optional<sim::process::ExitStatus> status;  ///< Unset while it runs, or after `timeout`.
    bool is_over = false;
  };
  /// Starts such a command on a new fiber, and then logs its outcome after the name of the `check`.
  /// The reading never ends if the node crashes. Fails the run if the output exceeds 64 MiB.
  std::shared_ptr<Reading> read_state(sim::Node& node, const Arguments& arguments,
                                      sim::Duration timeout, const char* check);
  /// Fails the run because the programs of `node` do not work. Shows the end of its log, followed
  /// by `advice` and by explain_start(). `exit` is set if the server has ended.
  void fail_to_start(sim::Node& node, const std::string& title,
                     const std::vector<std::string>& advice = {},
                     std::vector<sim::NodeId> other_suspects = {}, const ExitCause& exit = {});
  /// Returns sections on what may keep the programs of `nodes` from working: paths, refused calls,
  /// waiting threads and logs. Quotes `log_lines` of the first node's log, and a few of the
  /// others'.
  std::vector<protocols::Diagnostic> explain_start(const std::vector<sim::NodeId>& nodes,
                                                   sim::World& world, std::size_t log_lines = 0);

  /// Appends a line to the node's log, with the simulation time, and emits it as a Log event.
  void log(sim::Node& node, const std::string& line);
  /// Emits a ServerEvent, and appends its line to the node's log.
  void announce(sim::Node& node, std::string text,
                ServerEvent::Kind kind = ServerEvent::Kind::note);
  const std::map<sim::NodeId, std::string>& logs() const { return logs_; }
  /// Appends the node's last output to its log if that lacks a line end. Emits no event.
  void log_unfinished_lines(sim::Node& node);
  /// Returns the output that log_unfinished_lines() would append.
  std::vector<std::string> unfinished_lines(sim::NodeId node) const;
  /// Returns the last `count` lines of the node's log; see log_excerpt().
  std::vector<std::string> log_tail(sim::NodeId node, std::size_t count = kUsualLogLines) const;
  protocols::Diagnostic log_section(const sim::Node& node,
                                    std::size_t count = kUsualLogLines) const;

  /// Returns true if all nodes of the group have been ready at some time; all groups if `group` is
  /// empty.
  bool has_started(const std::string& group = "") const;
  /// Returns true once the clients may begin: after the start, and after the tests' set-up.
  bool is_set_up() const { return has_started() && (!deployment_.tests || tests_began_at); }
  /// Makes the servers that are ready meet their condition again. Only the first call with
  /// `runs_commands` runs the commands under `ready`.
  void recheck_readiness(bool runs_commands = true);
  bool is_open_loop = false;
  FailurePattern guarded_failure;  ///< Empty unless the scenario is a regression.
  /// The earliest time at which each client node restarts a program that has exited.
  std::map<sim::NodeId, sim::Time> client_restart_at;
  Supervision supervision;
  /// Each server adds its own.
  std::map<sim::NodeId, std::function<void(bool runs_command)>> readiness_checks;
  /// The disk_generation() for which `files` and `setup` have completed.
  std::map<sim::NodeId, std::uint64_t> prepared_disks;
  /// Receives the records of programs; see HostOptions::on_record.
  std::function<void(sim::Node&, const std::string& process, const std::string& record)> on_record;
  std::optional<sim::Time> setup_record_at;  ///< When the first set-up record arrived.
  std::optional<sim::Time> tests_began_at;   ///< When the set-up of the tests ended.
  /// Records a violation of kNoCrashProperty; see PropertyRecorder::report().
  std::function<void(const protocols::ViolationKey&, std::string,
                     std::vector<protocols::Diagnostic>)>
      report_exit;
  std::vector<protocols::Diagnostic> start_failure;  ///< The sections of fail_to_start().
  /// The replacement of a member that is in progress; see member_replacement.hpp.
  struct Replacement {
    enum class Stage : std::uint8_t { remove, add, start, promote };

    sim::NodeId node;
    std::string command;  ///< Its name under `commands`.
    sim::Time requested_at;
    Stage stage = Stage::remove;
  };
  std::optional<Replacement> replacement;
  std::map<sim::NodeId, Variables> rejoin_variables;  ///< Of the nodes that have been replaced.
  int running_commands = 0;                           ///< Of an operator.
  int comparisons = 0;  ///< Of replicas, in progress. No operation may begin meanwhile.
  /// Without clients, the start-up ends before the first server's command, which waits for that.
  bool is_launch_deferred = false;
  bool is_launch_due = false;
  bool has_client_responded = false;
  bool has_operation_succeeded = false;
  std::string last_error;  ///< Of the last operation that did not succeed.
  /// By the first word of the user's commands: nothing if one has succeeded, or else the last
  /// error.
  std::map<std::string, std::optional<std::string>> command_errors;
  std::uint64_t role_changes = 0;
  TwinCheck* twin_check = nullptr;        ///< Set before the clients run, if there is a twin.
  std::optional<sim::Time> branch_point;  ///< If the scenario states one.

 private:
  using LineBuffers = std::array<LineBuffer, 2>;  // For standard output and standard error.

  void append_to_log(sim::Node& node, const std::string& line);

  bool has_rechecked_ = false;
  std::string workload_;
  Variables settings_;
  Deployment deployment_;
  Launcher launcher_;
  SharedVolumes shared_volumes_;
  std::map<sim::NodeId, std::string> logs_;
  std::map<sim::NodeId, std::shared_ptr<LineBuffers>> last_output_;
  std::set<sim::NodeId> wipeable_;  // See is_setup_wipeable().
  std::vector<KnownFailure> known_failures_;
};

}  // namespace ordeal::tools
