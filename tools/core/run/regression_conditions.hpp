#pragma once
// Determines whether a run reached the conditions that trigger a regression's failure. A pass is
// meaningful only if it did.

#include <string>

#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns true if `guards.breaks` names the check. REQUIRES: `scenario.guards` is set.
bool is_guarded_check(const Scenario& scenario, const CheckResult& check);

/// Returns an empty string if the condition `condition` held in the run, or else a description of
/// the mismatch.
std::string describe_unmet(const FailureCondition& condition, const RunResult& result);

/// Returns the reason why the run did not exercise the regression. Returns an empty string if the
/// run completed, the check that originally failed was conclusive, and every trigger condition
/// held. REQUIRES: `scenario.guards` is set.
std::string describe_unmet_conditions(const Scenario& scenario, const RunResult& result);

}  // namespace ordeal::tools
