#pragma once
// Defines what a phase may do with a running deployment. DeploymentState implements this with
// traced processes, and tests/tools/fake_deployment.hpp without any.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/servers/deployment.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"
#include "tools/backends/supervisor/supervision.hpp"
#include "tools/core/run/early_end.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The lengths of quoted logs: in general, and for the server whose start has failed.
inline constexpr std::size_t kUsualLogLines = 12;
inline constexpr std::size_t kStartLogLines = 60;

/// Trace event: a server's process crashed, or exited although no fault explains that.
struct ServerFailed {
  std::string reason;  ///< E.g. "ended with exit code 1".
};
BOOST_DESCRIBE_STRUCT(ServerFailed, (), (reason))

/// The failures that a scenario names.
struct ExpectedFailures {
  /// Returns true if `known` lists this violation of the property `check`.
  bool is_known(const std::string& check, const protocols::ViolationKey& key) const;
  /// Likewise, but ignores the sites of the entries that name a subject.
  bool is_known_at_any_site(const std::string& check, const protocols::ViolationKey& key) const;
  /// Returns true if an entry may match some violation of the property `check`.
  bool has_entry_for(const std::string& check) const;

  std::vector<KnownFailure> known;
  FailurePattern guarded;  ///< Empty unless the scenario is a regression.
  std::string guarded_site;
  GuardedTest guarded_test;
};

class DeploymentControl {
 public:
  virtual ~DeploymentControl() = default;

  /// Has the group of the test runner; see with_test_runner().
  virtual const Deployment& deployment() const = 0;
  virtual const ExpectedFailures& failures() const = 0;
  virtual const RequiredEvidence& required_evidence() const = 0;
  /// Returns the scenario's `time.run`.
  virtual sim::Duration run_time() const = 0;
  /// Returns the value that becomes ClusterResult::guarded_test.
  virtual std::optional<GuardedTest>& guarded_test() = 0;
  /// Returns the value that becomes ClusterResult::control_facts.
  virtual ControlFacts& control_facts() = 0;

  // Readiness

  virtual const Supervision& supervision() const = 0;
  /// Returns true if all nodes of the group have been ready at some time; all groups if `group` is
  /// empty.
  bool has_started(const std::string& group = "") const;
  /// Makes the servers that are ready meet their condition again. Only the first call with
  /// `runs_commands` runs the commands under `ready`.
  virtual void recheck_readiness(bool runs_commands) = 0;
  /// Returns why the server is not ready, e.g. "its command has not started".
  virtual std::string unmet_condition(sim::Node& node) const = 0;
  /// Returns when the first set-up record of an SDK arrived.
  virtual std::optional<sim::Time> setup_record_at() const = 0;

  // Commands. start() and run() must be called from a fiber of `node`.

  /// Returns the command for `arguments` on `node`, with the variables of its group or of the
  /// clients. Its output goes to the node's log.
  virtual sim::process::Command command(sim::Node& node, const Arguments& arguments) = 0;
  /// Makes `variables` override those of the group in all later commands of `node`.
  virtual void override_variables(sim::NodeId node, const Variables& variables) = 0;
  /// Starts `command`. Fails the run if its program cannot be executed.
  virtual sim::process::JobId start(sim::Node& node, sim::process::Command command) = 0;
  virtual void kill(sim::Node& node, sim::process::JobId job) = 0;
  /// Starts `command`, blocks until it has ended, and returns the status of its main process. Its
  /// other processes get a second to end. After `timeout`, kills the command and returns nothing.
  virtual std::optional<sim::process::ExitStatus> run(sim::Node& node,
                                                      sim::process::Command command,
                                                      sim::Duration timeout) = 0;

  // Logs and reports

  /// Emits a ServerEvent, and appends its line to the node's log.
  virtual void announce(sim::Node& node, std::string text,
                        ServerEvent::Kind kind = ServerEvent::Kind::note) = 0;
  /// Appends the node's last output to its log if that lacks a line end. Emits no event.
  virtual void log_unfinished_lines(sim::Node& node) = 0;
  virtual const std::map<sim::NodeId, std::string>& logs() const = 0;
  /// Returns the last `count` lines of the node's log; see log_excerpt().
  std::vector<std::string> log_tail(sim::NodeId node, std::size_t count = kUsualLogLines) const;
  protocols::Diagnostic log_section(const sim::Node& node,
                                    std::size_t count = kUsualLogLines) const;
  /// Returns sections on what may keep the programs of `nodes` from working: paths, refused calls,
  /// waiting threads and logs. Quotes `log_lines` of the first node's log, and a few of the
  /// others'.
  std::vector<protocols::Diagnostic> explain_start(const std::vector<sim::NodeId>& nodes,
                                                   sim::World& world, std::size_t log_lines = 0);
  /// Fails the run because the programs of `node` do not work. Shows the end of its log, followed
  /// by `advice` and by explain_start(). `exit` is set if the server has ended.
  virtual void fail_to_start(sim::Node& node, const std::string& title,
                             const std::vector<std::string>& advice = {},
                             std::vector<sim::NodeId> other_suspects = {},
                             const ExitCause& exit = {}) = 0;
};

}  // namespace ordeal::tools
