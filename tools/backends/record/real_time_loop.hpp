#pragma once
// Advances a run in step with the real clock, for `sim cluster` and `sim record`. The World's time
// never exceeds real time.

#include <functional>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// The code of the warning that a part of a scenario has no effect on real processes.
inline constexpr const char* kNotAppliedCode = "SRV006";

/// A longer gap between two turns of the loop means that this process did not run.
inline constexpr sim::Duration kStall = std::chrono::seconds(1);

/// Returns true if `check` can be evaluated without looking inside the nodes.
bool needs_only_clients(const Check& check);

class RealTimeLoop {
 public:
  /// `now` returns the real time on the World's scale. `wait` blocks until there is I/O, the
  /// World's next event is due, or a short time has passed.
  RealTimeLoop(OngoingRun& run, std::function<sim::Time()> now, std::function<void()> wait)
      : run_(run), now_(std::move(now)), wait_(std::move(wait)) {}

  /// Waits once, and advances the run to the present. Returns false if the run has ended.
  bool turn();
  /// Ends the run now, and returns its result.
  RunResult finish();
  /// While this process does not run, its clients look unserved. That cannot cause a violation of
  /// consistency, but it can cause one of availability or latency. If that has happened, adds a
  /// warning to `result` and makes such violations inconclusive.
  void account_for_stall(RunResult& result) const;

 private:
  OngoingRun& run_;
  std::function<sim::Time()> now_;
  std::function<void()> wait_;
  sim::Duration longest_stall_{};
};

}  // namespace ordeal::tools
