#pragma once
// Describes a minimal counterexample in the syntax of its scenario file.

#include <string>

#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the report section on the minimal counterexample `counterexample`. `is_minimal` means
/// that the shrinker tried to remove every remaining element.
std::string counterexample_text(const Scenario& counterexample, bool is_minimal);

/// Returns a summary such as "1 fault, 3 operations and 1 decision on 3 nodes".
std::string size_text(const Scenario& counterexample);

/// Returns one line per fault and step, in time order, followed by one line per overridden
/// decision.
std::string elements_text(const Scenario& counterexample);

}  // namespace ordeal::tools
