#pragma once
// Replays a minimal counterexample to collect the events that its report shows.

#include <optional>

#include "tools/analysis/failure/traced_run.hpp"
#include "tools/analysis/html/explanation.hpp"
#include "tools/analysis/shrink/shrink.hpp"

namespace ordeal::tools {

class MinimalRun {
 public:
  /// Runs `counterexample`, if there is one, with the protocol of `original`.
  MinimalRun(const ValidatedScenario& original, const std::optional<ShrinkResult>& counterexample,
             sim::StackPool& stacks);
  MinimalRun(const MinimalRun&) = delete;
  MinimalRun& operator=(const MinimalRun&) = delete;

  /// Returns the run, or null if there is no counterexample or it did not fail again in the same
  /// way. The result is valid as long as this object.
  const FailedRun* get() const { return failed_ ? &*failed_ : nullptr; }

 private:
  ValidatedScenario validated_;
  std::optional<FinishedRun> run_;
  std::optional<TracedRun> traced_;
  std::optional<FailedRun> failed_;
};

}  // namespace ordeal::tools
