#pragma once
// Determines before a run whether a checker supports the scenario's workload, by applying the
// checker to a sample history that is known to be correct.

#include <string>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns a sample history: operations from the scenario's script and workload, executed
/// sequentially on a single correct object.
/// REQUIRES: the scenario has clients.
checkers::History sample_history(const Scenario& scenario);

/// Returns the reason why the checker of `check` does not accept `sample`, or an empty string if
/// the checker can be used for this scenario.
std::string checker_rejection_reason(const checkers::History& sample, const Scenario& scenario,
                                     const Check& check);

/// Returns the names of the checkers that support `sample`.
std::vector<std::string> compatible_checkers(const checkers::History& sample,
                                             const Scenario& scenario);

/// Returns the checker options for applying `check` to histories of `workload`.
/// REQUIRES: `check` is a HistoryCheck.
checkers::CheckOptions check_options_of(const Check& check, const Workload& workload);

}  // namespace ordeal::tools
