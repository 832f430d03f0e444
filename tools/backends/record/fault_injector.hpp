#pragma once
// Injects the fault of a recording, holds it and heals it, and checks that each step took effect.

#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/time.hpp"
#include "tools/backends/record/live_history.hpp"
#include "tools/backends/record/server_fault.hpp"
#include "tools/backends/record/stderr_capture.hpp"

namespace ordeal::tools {

/// Specifies the fault to inject during a recording, and its timing.
struct FaultPlan {
  /// The delay before the fault, counted from when every client has received a response.
  sim::Duration at{};
  /// How long the fault lasts once it is in effect. If unset, it is never healed.
  std::optional<sim::Duration> hold;
  /// A built-in fault. If null, `command` injects the fault.
  std::shared_ptr<ServerFault> server;
  /// The shell commands that inject and heal the fault. Either may be empty.
  std::string command, heal_command;
};

/// A shell command that runs in the background. It is never killed.
class BackgroundCommand {
 public:
  void start(const std::string& command);
  /// Returns the command's state without blocking. The state is `done` if the command has exited
  /// with status 0 or was never started.
  StepState poll();

 private:
  StderrCapture output_;
  std::string command_;
  pid_t pid_ = -1;
  StepState state_;
};

class FaultInjector {
 public:
  /// Records faults in `history`. A restarted server may write its output to `log_folder`.
  FaultInjector(FaultPlan plan, LiveHistory& history, std::string log_folder);

  /// Schedules the fault. Here and below, `now_ns` is the current time on the history's clock.
  void schedule(std::int64_t now_ns);
  /// Performs the steps that are due. Must be called often, even after is_over(), because a
  /// restarted server may exit later. `writer` is the node that served the latest write; see
  /// ServerFault::begin().
  void advance(std::int64_t now_ns, std::string_view writer);
  /// Returns the time until advance() should be called again, at most `max_wait`.
  sim::Duration time_to_next_step(std::int64_t now_ns, sim::Duration max_wait) const;
  /// Ends the fault as soon as possible, or drops it if it has not begun.
  void cancel();

  bool has_begun() const { return phase_ != Phase::waiting; }
  bool is_over() const { return phase_ == Phase::over; }
  /// Returns true if the server did not come back after the fault.
  bool is_server_lost() const { return is_server_lost_; }
  /// Returns true if a failed step may have put false anomalies into the history, which must then
  /// not be checked.
  bool is_history_tainted() const { return is_history_tainted_; }
  /// Returns one sentence for each step that failed or had no effect.
  const std::vector<std::string>& failures() const { return failures_; }

 private:
  enum class Phase { waiting, injecting, holding, healing, over };

  void inject(std::int64_t now_ns, std::string_view writer);
  void await_effect(std::int64_t now_ns);
  void heal(std::int64_t now_ns);
  void await_recovery(std::int64_t now_ns);
  void watch_server();
  void fail(const std::string& summary, const StepState& state);

  FaultPlan plan_;
  LiveHistory& history_;
  std::string log_folder_;
  BackgroundCommand command_, heal_command_;
  Phase phase_ = Phase::waiting;
  std::optional<std::int64_t> due_ns_;  // the end of the phase, or its timeout
  std::string heal_text_;
  bool is_cancelled_ = false;
  bool is_watching_server_ = false;
  bool is_server_lost_ = false;
  bool is_history_tainted_ = false;
  std::vector<std::string> failures_;
};

}  // namespace ordeal::tools
