#include "tools/backends/maelstrom/untraced_program.hpp"

#include <algorithm>
#include <thread>
#include <utility>

#include "sim/world.hpp"

namespace ordeal::tools {
namespace {

using std::chrono::milliseconds;

constexpr auto kSettleTimeout = std::chrono::seconds(2);
constexpr auto kTick = milliseconds(1);  // poll interval while running in real time

}  // namespace

void UntracedProgram::launch() {
  std::vector<std::string> variables = {
      "SIM_SEED=" + std::to_string(node_.kernel().seed()), "PYTHONHASHSEED=0",
      // Go's garbage collector sets timers unless it is triggered by the memory limit alone. With
      // spare processors, no goroutine has to wait for the scheduler's periodic check.
      "GOGC=off", "GOMEMLIMIT=256MiB", "GOMAXPROCS=4"};
  if (options_.time_mode == ExecOptions::TimeMode::lockstep)
    variables.push_back("SIM_TIME_NS=" + std::to_string(node_.clock().monotonic().count()));
  child_ = std::make_unique<ChildProcess>(options_.command, variables, log_.descriptor(),
                                          options_.state->folders[node_.id()].path().string());
  if (node_.world().network().interrupts_senders()) child_->stop_at_output();
}

void UntracedProgram::write_line(std::string line) {
  child_->write_line(std::move(line));
  settle();
}

void UntracedProgram::watch_init() {
  // The program can appear idle while a wrapper script locates the real interpreter, so retry for
  // up to 100 ms.
  for (int i = 0; i < 20 && !is_initialised() && activity_ == Activity::idle; ++i) {
    std::this_thread::sleep_for(milliseconds(5));
    activity_ = child_->sample({});
    take_output();
  }
  if (is_silent() && activity_ == Activity::idle) fail_silent();
  node_.after(kInitTimeout, [this] {
    if (!is_initialised()) fail_init_timeout();
  });
}

std::optional<std::string> UntracedProgram::close_input() {
  child_->close_input();
  child_->settle(milliseconds(500));
  std::string line;
  return child_->take_line(line) ? std::optional(line) : std::nullopt;
}

void UntracedProgram::settle() {
  if (follows_real_time_) {
    activity_ = child_->sample(kTick / 4);
  } else {
    const auto settle_timeout = is_initialised() ? kSettleTimeout : kInitTimeout;
    if (options_.time_mode == ExecOptions::TimeMode::lockstep)
      return wait_until_idle(settle_timeout);
    activity_ = settle_child(settle_timeout);
    if (options_.time_mode == ExecOptions::TimeMode::watched) wait_for_short_sleeps();
  }
  take_output();
  require_alive();
  if (follows_real_time_) return;
  const bool continues = options_.time_mode == ExecOptions::TimeMode::simulated
                             ? activity_ == Activity::busy
                             : activity_ != Activity::idle;
  if (!continues && options_.time_mode != ExecOptions::TimeMode::real) return;
  follows_real_time_ = true;
  node_.emit(BackgroundActivity{activity_ == Activity::sleeping ? "has a timer" : "is busy"});
  node_.spawn("real time", [this] { follow_real_time(); });
}

// Waits up to 30 ms for the program to become idle. Runtime threads take short sleeps that must not
// be mistaken for the program's own timers.
void UntracedProgram::wait_for_short_sleeps() {
  constexpr int kShortSleep = 30;
  if (activity_ != Activity::sleeping) return;
  for (int i = 0; i < kShortSleep && activity_ != Activity::idle; ++i) {
    std::this_thread::sleep_for(milliseconds(1));
    activity_ = child_->sample({});
    take_output();
  }
}

Activity UntracedProgram::settle_child(std::chrono::nanoseconds settle_timeout) {
  const bool is_lockstep = options_.time_mode == ExecOptions::TimeMode::lockstep;
  for (;;) {
    const Activity activity = is_lockstep ? child_->settle(settle_timeout, settle_timeout)
                                          : child_->settle(settle_timeout);
    if (!child_->has_stopped_at_output()) return activity;
    take_output();
  }
}

// Fails the run unless the program becomes idle. Background activity would behave differently on
// another machine or under load.
void UntracedProgram::wait_until_idle(std::chrono::nanoseconds settle_timeout) {
  constexpr int kShortSleepsMax = 10;
  activity_ = settle_child(settle_timeout);
  for (int i = 0; i < kShortSleepsMax && activity_ == Activity::sleeping; ++i) {
    std::this_thread::sleep_for(milliseconds(1));
    activity_ = settle_child(settle_timeout);
  }
  take_output();
  require_alive();
  if (activity_ == Activity::idle) return;
  const std::string seen =
      activity_ == Activity::busy ? "it is still busy" : "it sleeps, or has a timer";
  fail_not_reading(
      seen, {"Time is simulated, and stands still until a program waits for input.",
             "To do something later, send {\"type\": \"sleep\", \"ms\": 100} to \"clock\", as "
             "node.after does."});
}

// Advances virtual time in step with real time while the program is active on its own. If the host
// falls behind, virtual time catches up by at most 100 ms, which the program would see as a mere
// hiccup.
void UntracedProgram::follow_real_time() {
  constexpr auto kMadeUpFor = milliseconds(100);
  using Clock = std::chrono::steady_clock;
  const auto lead = [this] {  // real time minus virtual time
    return Clock::now().time_since_epoch() - node_.kernel().now().time_since_epoch();
  };
  auto allowed = lead();
  while (activity_ != Activity::idle || options_.time_mode == ExecOptions::TimeMode::real) {
    node_.sleep(kTick);
    if (lead() < allowed) std::this_thread::sleep_for(allowed - lead());
    allowed = std::max(allowed, lead() - kMadeUpFor);
    activity_ = child_->sample({});
    take_output();
    require_alive();
  }
  follows_real_time_ = false;
}

void UntracedProgram::take_output() {
  std::string line;
  while (child_->take_line(line)) take_line(line);
  if (!child_->has_stopped_at_output()) return;
  node_.sleep(sim::Duration(0));  // let a fault triggered by this message fire
  child_->resume();
}

void UntracedProgram::require_alive() {
  if (!child_->has_ended()) return;
  const auto [code, signal] = child_->exit_status();
  fail_ended(child_->exit_description(), exit_cause({code, signal}, log_.text(), {}, true));
}

void UntracedProgram::follow_pause(bool is_paused) const {
  if (!child_) return;
  if (!is_paused) {
    child_->resume();
  } else if (follows_real_time_) {
    child_->stop();
  }
}

}  // namespace ordeal::tools
