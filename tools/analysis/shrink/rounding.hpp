#pragma once
// Rounds the durations and times in a scenario, to make a counterexample easier to read.

#include <cstddef>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns true if the steps are sorted by time and all steps and faults begin before the run ends.
/// Otherwise the scenario would not load.
bool is_in_order(const Scenario& scenario);

/// Returns the number of time values that can be rounded: those of the run phases, faults, steps
/// and overrides.
std::size_t time_value_count(const Scenario& scenario);

/// Returns copies of `scenario` in which the time value with index `which` is replaced by nearby
/// rounder values, roundest first. The run is never lengthened, steps keep their order, and
/// overrides stay within their range.
std::vector<Scenario> rounded(const Scenario& scenario, std::size_t which);

}  // namespace ordeal::tools
