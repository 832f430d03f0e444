#pragma once
// Repeats a run of external programs for each busy loop that the tracer finds.

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

class RetriedRun {
 public:
  /// Starts a run and passes it to `advance`. If that ends in a busy loop, starts again so that
  /// time passes in the loop. `options.on_event` sees each event once even so. The first three
  /// arguments must outlive this object.
  RetriedRun(const Scenario& scenario, const protocols::ProtocolSpec& spec,
             const RunOptions& options, const std::function<void(OngoingRun&)>& advance);

  /// Returns the last attempt.
  OngoingRun& run() { return *run_; }
  /// See ChoiceResult::added_overrides.
  const sim::Overrides& added_overrides() const { return added_; }

 private:
  RunOptions attempt_;
  sim::Overrides added_;
  std::optional<sim::process::BusyLoopFound> found_;
  std::size_t loops_ = 0;
  std::uint64_t shown_ = 0;  // The index of the last event that the observer has seen.
  bool is_abandoned_ = false;
  std::optional<OngoingRun> run_;
};

}  // namespace ordeal::tools
