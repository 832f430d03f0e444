#pragma once
// Turns a failing run into a regression: the shrunk run, the scenario in which the failure was
// found, its key, and the rate at which a search finds it.

#include <optional>

#include "tools/analysis/shrink/regression.hpp"

namespace ordeal::tools {

/// Returns a regression for the first seed of `shrunk`, or nullopt if that run does not fail.
/// `original` is the run before shrinking. If that is a recurrence of a regression's failure, the
/// result inherits the regression's original scenario. The searches use `jobs` processes.
std::optional<Scenario> new_regression(Scenario shrunk, const Scenario& original, int jobs);

/// Removes or narrows the `entries` that cover the failure `key` of a run with `fault_kinds`.
void exclude_from_known(const FailureKey& key, const std::set<std::string>& fault_kinds,
                        std::vector<KnownFailure>& entries);

/// Gives `guards` the budget, the held checks and the other failures of `former`, which guards the
/// same bug and which its user may have edited.
void copy_choices_of_user(const RegressionGuard& former, RegressionGuard& guards);

}  // namespace ordeal::tools
