#pragma once
// Holds what the servers, the clients and the properties of one run share.

#include <algorithm>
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
#include "tools/backends/servers/client_contacts.hpp"
#include "tools/backends/servers/guarded_assertions.hpp"
#include "tools/backends/servers/node_files.hpp"
#include "tools/backends/servers/phase.hpp"
#include "tools/backends/supervisor/launcher.hpp"
#include "tools/backends/supervisor/supervisor.hpp"

namespace ordeal::tools {

class TwinCheck;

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

/// The records that the clients of a run share.
struct ClientRecords {
  /// The earliest time at which each client node restarts a program that has exited.
  std::map<sim::NodeId, sim::Time> restart_at;
  bool has_responded = false;
  bool has_succeeded = false;
  std::string last_error;  ///< Of the last operation that did not succeed.
};

class DeploymentState final : public DeploymentControl {
 public:
  /// Returns the state of the cluster's run. REQUIRES: the backend has prepared `cluster`.
  static std::shared_ptr<DeploymentState> of(const protocols::Cluster& cluster);
  /// Starts no process.
  DeploymentState(Deployment deployment, const Scenario& scenario, Variables settings);
  /// Must be called before any node starts. The arguments must outlive the nodes' fibers.
  void attach(PropertyRecorder& properties, const PhaseSequence& phases);

  /// For a built-in driver, the client's command has the first arguments of
  /// tools/core/cli/child_modes.hpp, up to ISOLATION. The twin's client is that of twin_program().
  const Deployment& deployment() const override { return deployment_; }
  const ExpectedFailures& failures() const override { return failures_; }
  const RequiredEvidence& required_evidence() const override { return required_evidence_; }
  sim::Duration run_time() const override { return run_time_; }
  std::optional<GuardedTest>& guarded_test() override { return guarded_test_; }
  /// Returns nothing unless the scenario is a regression.
  const std::optional<GuardedAssertions>& guarded_assertions() const { return assertions_; }
  ControlFacts& control_facts() override { return control_facts_; }
  const std::string& workload() const { return workload_; }
  const Variables& settings() const { return settings_; }
  const Launcher& launcher() const { return launcher_; }
  const PhaseSequence& phases() const { return *phases_; }
  bool is_open_loop() const { return is_open_loop_; }
  /// Returns the branch point if the scenario states one.
  std::optional<sim::Time> branch_point() const { return branch_point_; }

  // Start-up and set-up

  /// Returns true if `files` and `setup` have completed, and no fault has erased their results.
  bool is_disk_prepared(sim::Node& node);
  void set_disk_prepared(sim::Node& node) { prepared_disks_[node.id()] = disk_generation(node); }
  /// Blocks until the node's server may start. REQUIRES: its disk is prepared.
  void await_launch(sim::Node& node);
  /// See NodeBackend. Without clients, the start-up ends before the first server's command.
  bool has_started_up() const { return is_launch_deferred_ ? is_launch_due_ : has_started(); }
  void end_start_up() { is_launch_deferred_ = false; }
  void add_setup_record(sim::Time now) { setup_record_at_ = setup_record_at_.value_or(now); }
  std::optional<sim::Time> setup_record_at() const override { return setup_record_at_; }
  /// Called when the faults may begin.
  void end_setup(sim::Time now) { setup_end_ = now; }
  std::optional<sim::Time> setup_end() const { return setup_end_; }
  /// Returns true after the start, and after the tests' set-up.
  bool is_set_up() const { return has_started() && (!deployment_.tests || setup_end_); }
  /// Returns true if a client may begin an operation.
  bool admits_clients() const {
    return is_set_up() && !phases_->any(&DeploymentPhase::holds_clients);
  }

  // Servers

  const Supervision& supervision() const override { return supervision_; }
  Supervision& supervision() { return supervision_; }
  /// Makes recheck_readiness() call `check`, until it is removed.
  void add_readiness_check(sim::NodeId node, std::function<void(bool runs_command)> check) {
    readiness_checks_[node] = std::move(check);
  }
  void remove_readiness_check(sim::NodeId node) { readiness_checks_.erase(node); }
  void recheck_readiness(bool runs_commands) override;
  std::string unmet_condition(sim::Node& node) const override;
  std::uint64_t next_role_number() { return ++role_changes_; }

  // Commands

  /// See Launcher::host().
  sim::process::Host& host(sim::Node& node);
  /// Returns `text` with the placeholders expanded for `node`, a server or a client.
  std::string expand(const sim::Node& node, const std::string& text) const;
  sim::process::Command command(sim::Node& node, const Arguments& arguments) override {
    return command(node, arguments, nullptr);
  }
  /// Also passes the output to `on_line` unless that is null. On a client's node, `program` selects
  /// other variables than those of Deployment::client.
  sim::process::Command command(sim::Node& node, const Arguments& arguments,
                                std::function<void(const std::string&)> on_line,
                                const ClientProgram* program = nullptr);
  void override_variables(sim::NodeId node, const Variables& variables) override {
    own_variables_[node] = variables;
  }
  sim::process::JobId start(sim::Node& node, sim::process::Command command) override {
    return start(node, std::move(command), nullptr);
  }
  /// Starts `command` under `supervisor` unless that is null.
  sim::process::JobId start(sim::Node& node, sim::process::Command command, Supervisor* supervisor);
  void kill(sim::Node& node, sim::process::JobId job) override { host(node).kill(job); }
  std::optional<sim::process::ExitStatus> run(sim::Node& node, sim::process::Command command,
                                              sim::Duration timeout) override {
    return run(node, std::move(command), timeout, nullptr);
  }
  /// Calls `on_timeout`, unless that is null, before it kills the command.
  std::optional<sim::process::ExitStatus> run(sim::Node& node, sim::process::Command command,
                                              sim::Duration timeout,
                                              const std::function<void()>& on_timeout);

  // Logs and reports

  /// Appends a line to the node's log, with the simulation time, and emits it as a Log event.
  void log(sim::Node& node, const std::string& line);
  void announce(sim::Node& node, std::string text,
                ServerEvent::Kind kind = ServerEvent::Kind::note) override;
  void log_unfinished_lines(sim::Node& node) override;
  const std::map<sim::NodeId, std::string>& logs() const override { return logs_; }
  void fail_to_start(sim::Node& node, const std::string& title,
                     const std::vector<std::string>& advice = {},
                     std::vector<sim::NodeId> other_suspects = {},
                     const ExitCause& exit = {}) override;
  /// Records a violation of kNoCrashProperty; see PropertyRecorder::report().
  void report_exit(const protocols::ViolationKey& key, std::string description,
                   std::vector<protocols::Diagnostic> sections) {
    properties_->report(properties_->no_crash, key, std::move(description), std::move(sections));
  }

  ClientRecords clients;
  std::map<sim::NodeId, NodePrograms> programs;
  /// Receives the records of programs; see HostOptions::on_record.
  std::function<void(sim::Node&, const std::string& process, const std::string& record)> on_record;
  std::vector<protocols::Diagnostic> start_failure;  ///< The sections of fail_to_start().
  TwinCheck* twin_check = nullptr;  ///< Set before the clients run, if there is a twin.

 private:
  using LineBuffers = std::array<LineBuffer, 2>;  // For standard output and standard error.

  std::uint64_t disk_generation(sim::Node& node);
  void append_to_log(sim::Node& node, const std::string& line);
  std::vector<std::string> unfinished_lines(sim::NodeId node) const;

  PropertyRecorder* properties_ = nullptr;
  const PhaseSequence* phases_ = nullptr;
  Supervision supervision_;
  std::map<sim::NodeId, std::function<void(bool runs_command)>> readiness_checks_;
  bool has_rechecked_ = false;
  bool is_launch_deferred_;
  bool is_launch_due_ = false;
  bool is_open_loop_ = false;
  RequiredEvidence required_evidence_;
  sim::Duration run_time_{};
  std::optional<sim::Time> branch_point_, setup_record_at_, setup_end_;
  std::uint64_t role_changes_ = 0;
  std::string workload_;
  Variables settings_;
  Deployment deployment_;
  Launcher launcher_;
  SharedVolumes shared_volumes_;
  std::map<sim::NodeId, std::string> logs_;
  std::map<sim::NodeId, std::shared_ptr<LineBuffers>> last_output_;
  std::set<sim::NodeId> wipeable_;                       // See is_setup_wipeable().
  std::map<sim::NodeId, std::uint64_t> prepared_disks_;  // Their disk_generation().
  std::map<sim::NodeId, Variables> own_variables_;
  ExpectedFailures failures_;
  std::optional<GuardedTest> guarded_test_;
  ControlFacts control_facts_;
  std::optional<GuardedAssertions> assertions_;
};

}  // namespace ordeal::tools
