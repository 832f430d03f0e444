#pragma once
// Selects the further properties that a regression of a C++ protocol checks. An edit can move the
// guarded rule to any of them, by splitting or merging properties.

#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The properties of the original scenario, apart from the guarded one.
struct OtherProperties {
  std::vector<std::string> held;   ///< They held with the bug, so a violation is new.
  std::vector<std::string> added;  ///< They are newer than the regression.
  /// The remaining safety properties, which may have had a bug of their own all along.
  std::vector<std::string> uncertain;
};

/// Returns the other properties that the source of `regression` checks, or all if it has no source.
/// Returns none unless the regression guards a property.
OtherProperties other_properties(const Scenario& regression);

/// Returns the value of `guards.held`: those of the other safety properties that `found_in` checks,
/// and that a search of the original scenario in `jobs` processes does not violate. REQUIRES:
/// `guards.rate` and `guards.names` are set.
std::vector<std::string> find_held_properties(const Scenario& regression, const Scenario& found_in,
                                              int jobs);

/// Returns true if the saved run of `regression` fails when it also checks the properties `names`.
bool saved_run_violates(const Scenario& regression, std::vector<std::string> names);

}  // namespace ordeal::tools
