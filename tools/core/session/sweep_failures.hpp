#pragma once
// Groups the failures of a sweep and saves a run for each group.

#include "tools/core/session/run_session.hpp"
#include "tools/core/sweep/failure_groups.hpp"
#include "tools/core/sweep/sweep.hpp"

namespace ordeal::tools {

/// Lets `classifier` classify the failures of `record`, which is a run of `validated` in `sweep`.
/// Each further run has a process of its own. Does nothing if the run cannot be repeated.
void classify_failures(FailureClassifier& classifier, const ValidatedScenario& validated,
                       const RunFlags& flags, const SweepOptions& sweep, RunRecord& record);

/// If the sweep has several failures, saves a run for each that no saved run leads with, and lists
/// their keys and runs.
void report_each_failure(RunSession& session, const ValidatedScenario& validated,
                         const SweepSummary& summary, sim::StackPool& stacks);

/// Replaces `record`, which failed with `title` in the sweep, because the seed gave `alone` in a
/// new process. A second new process distinguishes surviving state from nondeterminism.
void mark_unrepeatable(const Scenario& scenario, const SweepOptions& sweep, RunRecord& record,
                       const RunRecord& alone, const std::string& title);

/// Returns true if the repetition of a seed whose worker died has failed, or has a known crash.
bool explains_worker_death(const RunRecord& record);

}  // namespace ordeal::tools
