#pragma once
// Declares the costly parts of a run's report: causes, a minimal counterexample and the diagram.
// The module analysis/failure implements them, so a run that passes does without their code.

#include <cstdint>
#include <memory>
#include <string>

#include "tools/core/run/streamed_check.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/store/run_folder.hpp"

namespace ordeal::tools {

class RunAnalysis {
 public:
  virtual ~RunAnalysis() = default;

  /// Repeats the run to collect the data for its diagram, and returns the digest. Passes each event
  /// to `on_event`, if set.
  virtual std::uint64_t trace(const OnEvent& on_event) = 0;
  /// Adds the events and the waits that led to a failure to the run's result and record.
  virtual void explain() = 0;
  /// Reduces the losses at power cuts that explain() has listed, within a small budget.
  virtual void reduce_losses() = 0;
  /// Shrinks a failure within a small budget, and saves the result in `folder`, which may be null.
  /// Returns a description of the counterexample, or an empty string if none was found.
  virtual std::string shrink(RunFolder* folder, int processes) = 0;
  /// Returns the HTML report, which shows the command `again` and the text report.
  /// REQUIRES: trace() has been called.
  virtual std::string html_report(const std::string& again, const std::string& report_text) = 0;
};

/// Returns true if a run should keep its events, because repeating it for a report costs more.
inline bool keeps_events_for_report(const Scenario& scenario) {
  return scenario.server_traits().has_slow_runs && scenario.run_time <= kLongRun;
}

/// Returns the analysis of `run`. All arguments must outlive it.
std::unique_ptr<RunAnalysis> analyze_run(const ValidatedScenario& validated,
                                         const ExecuteOptions& requested, FinishedRun& run,
                                         sim::StackPool& stacks);

}  // namespace ordeal::tools
