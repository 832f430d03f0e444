#include "tools/backends/record/fault_injector.hpp"

#include <fcntl.h>
#include <sys/wait.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "tools/backends/record/client_program.hpp"
#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {
namespace {

using FaultStep = StepState::Kind;

// A command that runs for longer is assumed to have taken effect and to stay in the foreground.
constexpr sim::Duration kFaultCommandTimeout = std::chrono::seconds(10);
constexpr sim::Duration kHealCommandTimeout = std::chrono::seconds(30);
constexpr sim::Duration kStepPollInterval = std::chrono::milliseconds(10);

constexpr const char* kNoEffect = "the fault did not take effect";
constexpr const char* kNotHealed = "the fault was not healed";

}  // namespace

void BackgroundCommand::start(const std::string& command) {
  const Descriptor nothing(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  command_ = command;
  const Result<pid_t> pid =
      start_process({"sh", "-c", command}, nothing.number(), output_.file(), output_.file());
  if (pid.ok()) pid_ = *pid;
  state_ =
      pid.ok() ? StepState{FaultStep::running} : StepState{FaultStep::failed, pid.error().message};
}

StepState BackgroundCommand::poll() {
  int status = 0;
  if (state_.kind != FaultStep::running || ::waitpid(pid_, &status, WNOHANG) == 0) return state_;
  state_.kind = status == 0 ? FaultStep::done : FaultStep::failed;
  if (status != 0) {
    state_.error = '`' + command_ + "` " + exit_text(status) + quoted_output(output_.latest());
  }
  return state_;
}

FaultInjector::FaultInjector(FaultPlan plan, LiveHistory& history, std::string log_folder)
    : plan_(std::move(plan)), history_(history), log_folder_(std::move(log_folder)) {}

void FaultInjector::schedule(std::int64_t now_ns) { due_ns_ = now_ns + plan_.at.count(); }

void FaultInjector::cancel() {
  is_cancelled_ = true;
  if (phase_ != Phase::waiting) return;
  failures_.push_back(std::string(kNoEffect) + ": the recording ended before it was due");
  phase_ = Phase::over;
}

sim::Duration FaultInjector::time_to_next_step(std::int64_t now_ns, sim::Duration max_wait) const {
  if (phase_ == Phase::injecting || phase_ == Phase::healing) return kStepPollInterval;
  if (phase_ == Phase::over || !due_ns_) return max_wait;
  return std::clamp(sim::Duration(*due_ns_ - now_ns), std::min(kStepPollInterval, max_wait),
                    max_wait);
}

void FaultInjector::advance(std::int64_t now_ns, std::string_view writer) {
  if (!due_ns_) return;
  switch (phase_) {
    case Phase::waiting:
      if (now_ns >= *due_ns_) inject(now_ns, writer);
      break;
    case Phase::injecting:
      await_effect(now_ns);
      break;
    case Phase::holding:
      if (now_ns < *due_ns_ && !is_cancelled_) break;
      if (!plan_.server || plan_.server->is_ready_to_end()) heal(now_ns);
      break;
    case Phase::healing:
      await_recovery(now_ns);
      break;
    case Phase::over:
      watch_server();
  }
}

void FaultInjector::inject(std::int64_t now_ns, std::string_view writer) {
  history_.record_fault(now_ns, plan_.server ? plan_.server->begin(writer) : plan_.command, false);
  if (!plan_.server) command_.start(plan_.command);
  due_ns_ = now_ns + kFaultCommandTimeout.count();
  phase_ = Phase::injecting;
}

// A fault that failed may have acted in part, so it is healed all the same, but at once.
void FaultInjector::await_effect(std::int64_t now_ns) {
  const StepState state = plan_.server ? plan_.server->poll_begin() : command_.poll();
  if (state.kind == FaultStep::running && (plan_.server || now_ns < *due_ns_)) return;
  if (state.kind == FaultStep::failed) fail(kNoEffect, state);
  due_ns_ = now_ns + (failures_.empty() && plan_.hold ? plan_.hold->count() : 0);
  phase_ = plan_.hold ? Phase::holding : Phase::over;
}

void FaultInjector::heal(std::int64_t now_ns) {
  const bool has_command = !plan_.heal_command.empty();
  heal_text_ = plan_.heal_command;
  if (plan_.server) {
    const std::string why = plan_.server->why_ineffective();
    if (!why.empty()) fail(kNoEffect, {FaultStep::failed, why});
    heal_text_ = plan_.server->end(has_command ? std::nullopt : std::optional(log_folder_));
    is_watching_server_ = plan_.server->stops_server() && !heal_text_.empty();
  }
  // If the server never stopped, the command would start a second one.
  if (has_command && !heal_text_.empty()) heal_command_.start(plan_.heal_command);
  due_ns_ = now_ns + kHealCommandTimeout.count();
  phase_ = Phase::healing;
  await_recovery(now_ns);
}

// A stopped server has recovered when it listens again, even if the command still runs.
void FaultInjector::await_recovery(std::int64_t now_ns) {
  StepState state = heal_command_.poll();
  if (is_watching_server_) {
    StepState server = plan_.server->poll_end();
    if (server.kind != FaultStep::running || state.kind != FaultStep::failed)
      state = std::move(server);
  } else if (state.kind == FaultStep::running && now_ns >= *due_ns_) {
    state.kind = FaultStep::done;
  }
  if (state.kind == FaultStep::running) return;
  phase_ = Phase::over;
  if (state.kind != FaultStep::done) return fail(kNotHealed, state);
  if (!heal_text_.empty()) history_.record_fault(now_ns, heal_text_, true);
}

void FaultInjector::watch_server() {
  if (!is_watching_server_) return;
  const StepState state = plan_.server->poll_end();
  if (state.kind == FaultStep::failed || state.kind == FaultStep::tainted) fail(kNotHealed, state);
}

void FaultInjector::fail(const std::string& summary, const StepState& state) {
  failures_.push_back(summary + ": " + state.error);
  is_server_lost_ = std::exchange(is_watching_server_, false);
  is_history_tainted_ = state.kind == FaultStep::tainted;
}

}  // namespace ordeal::tools
