#pragma once
// Executes a scenario's script. Steps run in order, and each begins in the same event in which the
// previous one completed, so a worked example unfolds exactly as written for every seed. If a
// result differs from the stated one, or a step is incomplete when the fault phase ends, the run is
// marked broken: a run that deviates from its script proves nothing.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "sim/faults/plan.hpp"
#include "sim/world.hpp"
#include "tools/core/run/step_feedback.hpp"
#include "tools/core/run/through_check.hpp"
#include "tools/core/run/workload.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Drives the steps of one scenario during a run.
class Script {
 public:
  /// Adds the operator (admin client) node if a step needs it. `workload` is null for a protocol
  /// without clients.
  /// REQUIRES: the nodes and clients exist, and all arguments outlive the run.
  Script(const protocols::Cluster& cluster, const protocols::ProtocolSpec& spec,
         const Scenario& scenario, WorkloadDriver* workload, sim::FaultDriver& faults);
  Script(const Script&) = delete;
  Script& operator=(const Script&) = delete;

  /// Schedules the first step at the current instant, ahead of the other events of that instant.
  void start();
  /// Called when the fault phase ends. Marks the run as broken if a step is incomplete, unless the
  /// scenario is a regression.
  void finish();
  /// Skips the remaining steps.
  void stop() { next_ = scenario_.steps.size(); }

  /// Returns true if all steps are complete.
  bool is_done() const { return current_step() == nullptr; }
  /// Returns the number of awaited operations that ended with a result stated in the script.
  std::uint64_t stated_count() const { return stated_; }
  /// Returns the observer of the operations that have `through`.
  const ThroughCheck& through_check() const { return through_check_; }

  /// Resumes the current step, with `cause` as the causing trace event. Only for the event handler
  /// in script.cpp.
  void resume_with_cause(std::uint64_t cause);

 private:
  /// The progress of the current step.
  struct Progress {
    bool is_begun = false;
    bool is_requested = false;  // `perform`, `begin`: the request was issued
    bool is_delivered = false;  // `deliver`: the message was released
    std::uint64_t seen = 0;     // `until`: occurrences so far
    sim::Time due{};            // `wait`: the end of the wait
  };
  struct ScriptedOperation {
    protocols::Operation operation;
    std::optional<protocols::Outcome> outcome;  // empty while the operation is pending
    Exchanges exchanges = {};
  };

  /// Executes steps until one has to wait. `mid_event` is true when called from within a node's
  /// event, which continues afterwards.
  void resume(bool mid_event);
  bool attempt(const Step& step, bool mid_event);
  void trace_step(const Step& step, bool mid_event);
  bool is_free(const Step& step) const;
  void begin_operation(const Step& step);
  bool has_ended(const Step& step);
  bool deliver(const Step& step, bool mid_event);
  bool has_happened(const Step& step);
  void run_command(const Step& step);
  bool is_command_awaited(const Step& command) const;
  bool has_command_finished(const Step& step);
  void schedule_resume(sim::Duration after = {});
  void watch();
  void watch_client_messages();
  void on_message(sim::MessagePhase phase, std::string_view type, sim::NodeId from, sim::NodeId to);
  void on_failpoint(std::string_view failpoint, sim::NodeId node);
  void follow_exchange(sim::MessagePhase phase, sim::NodeId from, sim::NodeId to);
  /// Fails the run. The first line of the message has the step and `problem`. The second has
  /// `details` and the state of the nodes.
  void break_run(const Step& step, const std::string& problem, const std::string& details = "");
  sim::MessagePattern pattern_of(const MessageSelector& selector) const;
  std::size_t client_index(const std::string& name) const;
  const sim::Node& client_of(const Step& step) const;
  void on_lifecycle_change(sim::NodeId id);
  const Step* current_step() const;

  const protocols::Cluster& cluster_;
  const protocols::ProtocolSpec& spec_;
  const Scenario& scenario_;
  WorkloadDriver* workload_;
  sim::FaultDriver& faults_;
  sim::World& world_;
  sim::Duration origin_{};  // The time of start(), from which the times of steps count.
  sim::Node* admin_ = nullptr;
  std::size_t next_ = 0;
  std::uint64_t cause_ = 0;  // cause of the current action, when outside a node's event
  Progress progress_;
  std::vector<sim::NodeId> clients_;                          // the client nodes
  std::map<std::string, ScriptedOperation> last_operations_;  // last operation, by client name
  ThroughCheck through_check_;
  std::uint64_t stated_ = 0;
  bool is_command_running_ = false;
  protocols::CommandStatus command_status_;  // of the last operator command
};

}  // namespace ordeal::tools
