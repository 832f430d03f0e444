#pragma once
// Injects the fault of a recording, holds it and heals it, and checks that each step took effect.

#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/time.hpp"
#include "tools/record/live_history.hpp"
#include "tools/record/server_fault.hpp"
#include "tools/record/stderr_capture.hpp"

namespace ordeal::tools {

struct FaultPlan {
  sim::Duration at{};                   ///< from the time when all clients have had a response
  std::optional<sim::Duration> hold;    ///< from the time it is in effect; unset: never healed
  std::shared_ptr<ServerFault> server;  ///< null: `command` is the fault
  std::string command, heal_command;    ///< for `sh`; either may be empty
};

/// A shell command that runs in the background. It is never killed.
class BackgroundCommand {
 public:
  void start(const std::string& command);
  /// Does not block. Done if the command has exited with 0, or was never started.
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

  /// Schedules the fault. Times are those of the history.
  void schedule(std::int64_t now_ns);
  /// Takes the steps that are due. Must be called often, also after is_over(), because a restarted
  /// server may exit later. `writer`: see ServerFault::begin().
  void advance(std::int64_t now_ns, std::string_view writer);
  /// The time until advance() should be called again, up to `max_wait`.
  sim::Duration time_to_next_step(std::int64_t now_ns, sim::Duration max_wait) const;
  /// Ends the fault as soon as possible, or drops it if it has not begun.
  void cancel();

  bool has_begun() const { return phase_ != Phase::waiting; }
  bool is_over() const { return phase_ == Phase::over; }
  /// Whether the server did not come back. `tainted`: the history must not be checked.
  bool is_server_lost() const { return is_server_lost_; }
  bool is_history_tainted() const { return is_history_tainted_; }
  /// The steps that failed or had no effect, each as a sentence.
  const std::vector<std::string>& failures() const { return failures_; }

 private:
  enum class Phase { waiting, injecting, holding, healing, over };

  void inject(std::int64_t now_ns, std::string_view writer);
  void await_effect(std::int64_t now_ns);
  void heal(std::int64_t now_ns);
  void await_recovery(std::int64_t now_ns);
  void watch_server();
  void fail(const std::string& what, const StepState& state);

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
