#pragma once
// Checks the linearizability of a long register run while it is in progress, so that a violation
// can end the run (see early_end.hpp) and the history need not stay in memory.

#include <memory>
#include <optional>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/stream/stream_checker.hpp"
#include "tools/core/run/early_end.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// A shorter run would gain too little from ending early to pay for checking its history twice.
inline constexpr sim::Duration kLongRun = std::chrono::minutes(2);

class StreamedCheck {
 public:
  /// Starts the scenario's `linearizable` check on the operations that `history` records from now
  /// on. Returns null unless there is such a check, the workload has only register operations, and
  /// `time.run` exceeds two minutes.
  /// REQUIRES: the arguments outlive the result, and the result outlives the last operation.
  static std::unique_ptr<StreamedCheck> start(const Scenario& scenario,
                                              checkers::HistoryBuilder& history);
  /// Use start().
  StreamedCheck(const Scenario& scenario, const Check& check, checkers::HistoryBuilder& history);

  /// Checks the operations recorded since the last call. Returns the first violation, if any.
  /// REQUIRES: not called from a fiber, whose stack may be too small.
  std::optional<Violation> catch_up();
  /// Returns true if this check can reach a verdict and no other checker needs the history.
  bool can_replace_history() const;
  /// Sets `result.clients.streamed_report`, and `result.history` to the operations that it refers
  /// to.
  void finish(RunResult& result);

 private:
  const Scenario& scenario_;
  const Check& check_;
  checkers::StreamChecker stream_;
  std::vector<checkers::Operation> unchecked_;  // one entry per invocation and per completion
};

}  // namespace ordeal::tools
