#pragma once
// Connects an external program to a simulated node by Maelstrom's protocol. The program receives
// each message that is delivered to the node, and its own messages go through the simulated
// network. A subclass runs the process: TracedProgram, or UntracedProgram as the fallback.
//
// If a fault is triggered by a message, the program is suspended after each send. A crash at that
// point then takes effect before the code that follows the send.

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <system_error>
#include <vector>

#include "sim/node.hpp"
#include "tools/backends/host/node_folder.hpp"
#include "tools/backends/maelstrom/program_log.hpp"
#include "tools/backends/maelstrom/reported_state.hpp"
#include "tools/backends/maelstrom/wire.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"
#include "tools/backends/supervisor/launcher.hpp"
#include "tools/backends/supervisor/supervision.hpp"
#include "tools/core/run/known_exits.hpp"
#include "tools/core/run/node_errors.hpp"

namespace ordeal::tools {

/// Command lines, by the name of the version. The empty name stands for `nodes.exec`, which also
/// serves each version that has no command of its own.
using ExecCommands = std::map<std::string, std::vector<std::string>>;

/// The state that all nodes, versions and incarnations of one run share.
struct ExecState {
  /// Returns the state of the cluster's run. REQUIRES: the backend has prepared `cluster`.
  static std::shared_ptr<ExecState> of(const protocols::Cluster& cluster) {
    return std::static_pointer_cast<ExecState>(
        std::const_pointer_cast<void>(cluster.shared_by_versions.at(sim::kNoNode)));
  }
  /// Returns the command line of a version, or of `nodes.exec`, as the scenario has it.
  const std::vector<std::string>& command_line(const std::string& version = "") const {
    return command_lines.at(command_lines.contains(version) ? version : "");
  }

  ExecCommands command_lines;
  std::string workload;  ///< the kind, which determines the message format
  std::vector<std::vector<std::string>> commands;  ///< of traced programs, with absolute paths
  std::optional<Launcher> launcher;                ///< created when the first traced program starts
  Supervision supervision;                         ///< of traced programs
  std::map<sim::NodeId, NodeFolder> folders;       ///< of untraced programs
  std::map<sim::NodeId, ProgramLog> logs;
  std::map<sim::NodeId, std::int64_t> launches;  ///< the number of processes started so far
  ReportedStates reported;
  std::int64_t operator_requests = 0;  ///< the msg_id of the latest one
  /// If set, observes each message that a program sends to or receives from `peer`.
  std::function<void(sim::Node&, const std::string& peer, const Json& body, bool is_sent)>
      on_message;
  /// The nodes that sent each text with error code 10, "not supported".
  std::map<std::string, std::set<std::string>> unsupported;
  KnownExits* known_exits = nullptr;  ///< Set during a run.
  std::set<sim::NodeId> exited;       ///< The nodes that are silent after an exit.
};

/// Configures the external program that a node runs.
struct ExecOptions {
  /// Selects how time advances. Only the first mode uses the tracer.
  /// - `traced`: the program's own clocks and timers are simulated.
  /// - `watched`: simulated time, but real time while a program is active on its own.
  /// - `lockstep`: simulated time; a program that is active on its own fails the run.
  /// - `simulated`: simulated time, even if a program has timers pending.
  /// - `real`: always real time.
  enum class TimeMode : std::uint8_t { traced, watched, lockstep, simulated, real };

  std::vector<std::string> command;
  std::vector<sim::NodeId> nodes;
  std::string topology;  ///< shape for the `topology` message; empty: none is sent
  TimeMode time_mode = TimeMode::traced;
  std::shared_ptr<ExecState> state;
};

class ExecProgram {
 public:
  using Handles = sim::Handles<WireMessage>;

  ExecProgram(sim::Node& node, const ExecOptions& options);
  ExecProgram(const ExecProgram&) = delete;
  ExecProgram& operator=(const ExecProgram&) = delete;
  virtual ~ExecProgram() = default;

  /// Starts a process and sends it `init`. Timers of an earlier process are discarded.
  void start();
  void on(const WireMessage& message, sim::NodeId from);
  /// REQUIRES: the node has emitted a StateReport.
  const ReportedState& reported() const { return options_.state->reported.at(node_.id()); }

 protected:
  static constexpr std::chrono::seconds kInitTimeout{10};

  /// Starts the process. Throws std::system_error if it cannot be executed.
  virtual void launch() = 0;
  /// Writes `line` and a newline to the process's standard input. May block.
  virtual void write_line(std::string line) = 0;
  /// Called once `init` has been written. Sees to it that the run fails if no response follows.
  virtual void watch_init() = 0;
  /// Called when the process has answered `init`.
  virtual void on_initialised() {}
  /// Returns the output that follows the last complete line.
  virtual std::string_view partial_line() const = 0;
  /// Closes the process's standard input. Returns the first line that it then writes, if any.
  virtual std::optional<std::string> close_input() = 0;

  /// Handles a line of the process's standard output.
  void take_line(const std::string& line);
  bool is_initialised() const { return session_.is_initialised; }
  /// Returns true if the process has not sent any message, not even the response to `init`.
  bool is_silent() const { return session_.lines_read == 0; }

  // These end the run with a diagnostic.
  /// For a silent process that waits for input: finds out why it has not answered `init`.
  [[noreturn]] void fail_silent();
  [[noreturn]] void fail_init_timeout();
  [[noreturn]] void fail_ended(const std::string& exit_description, const ExitCause& cause,
                               const std::vector<std::string>& advice = {});
  /// `event` follows the program's name, e.g. "has a child process that died of signal SIGSEGV".
  [[noreturn]] void fail_child(const std::string& event, const ExitCause& cause,
                               const std::vector<std::string>& advice);
  [[noreturn]] void fail_not_reading(const std::string& observation,
                                     const std::vector<std::string>& advice);

  sim::Node& node_;
  const ExecOptions& options_;
  const ProgramLog& log_;

 private:
  /// The state of the conversation with one process.
  struct Session {
    std::int64_t init_id = 1;  // the msg_id of `init`
    bool is_initialised = false;
    bool has_reported = false;
    std::uint64_t messages_written = 0;
    std::uint64_t lines_read = 0;
    std::vector<WireMessage> early;  // messages received before `init` was answered
  };

  void deliver(const WireMessage& message);
  void send(const std::string& line, const Json& message);
  void on_init_response(const Json& body);
  void on_report(const std::string& line, const Json& body);
  void set_timer(const Json& body);
  void send_topology();
  void block_if_exited();
  [[noreturn]] void fail(NodeError error_kind, const std::string& title,
                         const std::vector<std::string>& details);
  [[noreturn]] void fail_with_log(const std::string& title, const std::string& event,
                                  const ExitCause& cause, const std::vector<std::string>& advice);
  std::vector<std::string> log_tail() const;

  std::vector<std::string> names_;  // names of all cluster nodes
  std::uint64_t launches_ = 0;
  Session session_;
};

}  // namespace ordeal::tools
