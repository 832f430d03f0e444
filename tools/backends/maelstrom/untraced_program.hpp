#pragma once
// Runs an external program as an ordinary child process, with real files and the real clock. This
// is the fallback for machines without tracing, and the course's grader uses it too.
//
// Normally virtual time is frozen while the program works. It gets one message at a time, and the
// next only when it waits for input again (lockstep). If it has timers or background threads,
// virtual time in the whole simulation follows real time until they finish, and the run is
// nondeterministic.

#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "tools/backends/host/child_process.hpp"
#include "tools/backends/maelstrom/exec_program.hpp"

namespace ordeal::tools {

/// Trace event emitted when a program becomes active on its own. From then on, the run depends on
/// the host machine.
struct BackgroundActivity {
  std::string activity;  ///< "has a timer" or "is busy"
};
BOOST_DESCRIBE_STRUCT(BackgroundActivity, (), (activity))

class UntracedProgram final : public ExecProgram {
 public:
  using ExecProgram::ExecProgram;

  /// Suspends or resumes the OS process when the node is paused or resumed. This matters only while
  /// the program runs in real time; otherwise its messages are held back and it cannot notice the
  /// pause.
  void follow_pause(bool is_paused) const;

 private:
  void launch() override;
  void write_line(std::string line) override;
  void watch_init() override;
  std::string_view partial_line() const override { return child_->pending_output(); }
  std::optional<std::string> close_input() override;

  void settle();
  Activity settle_child(std::chrono::nanoseconds settle_timeout);
  void wait_for_short_sleeps();
  void wait_until_idle(std::chrono::nanoseconds settle_timeout);
  void follow_real_time();
  void take_output();
  void require_alive();

  std::unique_ptr<ChildProcess> child_;
  Activity activity_ = Activity::idle;
  bool follows_real_time_ = false;  // a fiber is pacing virtual time to real time
};

}  // namespace ordeal::tools
