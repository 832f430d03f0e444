#pragma once
// Repeats a run up to one moment and keeps it there, for `sim shell`, `sim replay --gdb` and the
// exports of a node's state.

#include <memory>
#include <optional>
#include <string>

#include "tools/commands/reference/read_reference.hpp"
#include "tools/core/run/retried_run.hpp"

namespace ordeal::tools {

struct StopPoint {
  sim::Time instant;
  bool precedes_server_end = false;  ///< The failure is the crash or the exit of a server.
  /// The failure is a violated property or an error, which the end of any process may have caused.
  bool precedes_failing_event = false;
};

/// Fails if there are several servers, and `--node` names none.
Status check_node_name(const Scenario& scenario, const Invocation& call);

/// Returns the time of `--at`, or else instant_before_failure(). Finding that takes a run, unless
/// the run is saved and its scenario and its programs are unchanged.
Result<StopPoint> selected_stop_point(const WatchedRun& run, const Invocation& call);

class StoppedRun {
 public:
  /// Runs `run`, which must outlive the result, up to `instant`. The default is the time of `--at`,
  /// or else instant_before_failure(). Fails if the run ends earlier or is interrupted. Warns if
  /// the run is not the saved one.
  static Result<std::unique_ptr<StoppedRun>> create(const WatchedRun& run, const Invocation& call,
                                                    std::optional<sim::Time> instant = {});
  StoppedRun(const StoppedRun&) = delete;
  StoppedRun& operator=(const StoppedRun&) = delete;
  ~StoppedRun() { Watchdog::watch(nullptr); }

  OngoingRun& run() { return run_->run(); }
  sim::World& world() { return run().world(); }
  /// Returns the node that `--node` names, or without that flag the only server.
  Result<sim::Node*> selected_node(const Invocation& call);

 private:
  explicit StoppedRun(const ValidatedScenario& validated)
      : validated_(validated), stacks_(validated.scenario.stack_size) {}
  void advance_to(sim::Time instant, const WatchedRun& run, Environment& env);

  const ValidatedScenario& validated_;
  sim::StackPool stacks_;
  RunOptions options_;
  std::optional<RetriedRun> run_;
};

/// Returns an error unless the nodes of `run` are traced programs. `subject` names the command.
Status require_traced_programs(const WatchedRun& run, const std::string& subject);

}  // namespace ordeal::tools
