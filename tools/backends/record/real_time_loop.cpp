#include "tools/backends/record/real_time_loop.hpp"

#include <algorithm>

namespace ordeal::tools {

bool needs_only_clients(const Check& check) {
  if (check.load() != nullptr) return !check.is<AmplificationCheck>();
  return check.is<HistoryCheck>() || check.is<AvailabilityCheck>() || check.is<ProgressCheck>();
}

bool RealTimeLoop::turn() {
  wait_();
  // A fiber that has read a response in the first pass sleeps until the World has reached that
  // instant. The second pass resumes it without another system call.
  for (int pass = 0; pass < 2; ++pass) {
    const sim::Time now = now_();
    longest_stall_ = std::max(longest_stall_, now - run_.world().now());
    run_.advance_to(now);
    if (run_.world().now() != now) return false;
  }
  return true;
}

RunResult RealTimeLoop::finish() {
  run_.world().kernel().stop();
  return run_.finish();
}

void RealTimeLoop::account_for_stall(RunResult& result) const {
  if (longest_stall_ < kStall) return;
  result.warnings.push_back({kNotAppliedCode, "the clients were suspended or starved for " +
                                                  sim::seconds_text(longest_stall_) +
                                                  ", so checks of timing prove nothing"});
  if (result.verdict != RunVerdict::violation) return;
  result.verdict = result.failure ? RunVerdict::broken : RunVerdict::inconclusive;
  for (CheckResult& check : result.checks) {
    if (check.verdict == RunVerdict::violation && !check.check.is<HistoryCheck>())
      check.verdict = RunVerdict::inconclusive;
    result.verdict = std::max(result.verdict, check.verdict);
  }
}

}  // namespace ordeal::tools
