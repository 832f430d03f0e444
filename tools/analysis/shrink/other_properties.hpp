#pragma once
// Selects the further properties and checkers that a regression evaluates. An edit can move the
// guarded rule to another property, by splitting or merging them. A wrong fix can trade the guarded
// failure for another, as in ending a hang by discarding writes.

#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/shrink/regression.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

inline constexpr std::uint64_t kOtherCheckSeeds = 12;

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

/// Returns the names of the checkers of `found_in` that the regression lacks and that the first
/// kOtherCheckSeeds of the original scenario do not violate. Unless a property is guarded, the
/// safety properties count too.
std::vector<std::string> find_held_checks(const Scenario& regression, const Scenario& found_in,
                                          int jobs);

/// Returns the family of the original scenario with those of these checks that the source still
/// has, or null if there are none.
RunFamily with_held_checks(const Scenario& regression);

/// Returns true if the saved run of `regression` fails when it also checks the properties `names`.
bool saved_run_violates(const Scenario& regression, std::vector<std::string> names);

/// Returns `guards.rules` for the failure `key`: the number of rules of its property that a search
/// reaches, or 0 if a fix need not reach its own. `measured` is the search that gave its rate.
std::uint64_t count_rules(const Scenario& regression, const FailureKey& key,
                          const SearchTally& measured, int jobs);

/// Returns the reason for doubt if fewer than `guards.rules` rules have held in the guarded
/// property and the `added` ones. Edits move the sites of rules, so any missing rule may be the
/// guarded one.
std::optional<std::string> doubt_about_rules(const Scenario& regression,
                                             const std::vector<std::string>& added,
                                             const Coverage& held_rules);

}  // namespace ordeal::tools
