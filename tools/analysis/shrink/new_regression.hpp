#pragma once
// Turns a failing run into a regression scenario. It records the failed check, the conditions that
// the failure depends on, and how many runs must meet those conditions and pass before the bug
// counts as fixed. The conditions and the count are estimated from variations of the failing run
// with other seeds.

#include <optional>

#include "tools/analysis/shrink/regression.hpp"

namespace ordeal::tools {

/// Returns a regression for the first seed of `run`, or nullopt if that run does not fail.
std::optional<Scenario> new_regression(const Scenario& run, const RunFirstSeed& run_first);

}  // namespace ordeal::tools
