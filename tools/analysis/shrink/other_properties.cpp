#include "tools/analysis/shrink/other_properties.hpp"

#include <algorithm>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/regression.hpp"
#include "tools/analysis/shrink/regression_source.hpp"
#include "tools/core/scenario/former_names.hpp"

namespace ordeal::tools {
namespace {

bool guards_property(const Scenario& regression) {
  return regression.guards->original && !regression.guards->names.digest.empty() &&
         std::ranges::any_of(regression.checks, &Check::is<PropertyCheck>);
}

bool checks_property(const Scenario& scenario, const std::string& name) {
  return std::ranges::any_of(scenario.checks, [&](const Check& check) {
    return check.is<AllPropertiesCheck>() || check.name == name;
  });
}

Strings other_safety_properties(const Scenario& regression) {
  Strings names =
      declared_properties(*regression.guards->original, regression.backend->spec(), true);
  std::erase_if(names, [&](const std::string& name) { return checks_property(regression, name); });
  return names;
}

}  // namespace

OtherProperties other_properties(const Scenario& regression) {
  OtherProperties others;
  if (!guards_property(regression)) return others;
  others.added = added_properties(regression);
  for (const std::string& name : other_safety_properties(regression)) {
    if (!contains(others.added, name))
      (contains(regression.guards->held, name) ? others.held : others.uncertain).push_back(name);
  }
  const std::optional<SourceEdits> edits = SourceEdits::load(regression, {});
  for (Strings* names : {&others.held, &others.added, &others.uncertain}) {
    std::erase_if(*names, [&](const std::string& name) {
      return edits && !checks_property(edits->source(), name);
    });
  }
  return others;
}

Strings find_held_properties(const Scenario& regression, const Scenario& found_in, int jobs) {
  if (!guards_property(regression)) return {};
  Strings held = other_safety_properties(regression);
  std::erase_if(held, [&](const std::string& name) {
    return !checks_property(found_in, name) &&
           !(found_in.guards && contains(found_in.guards->held, name));
  });
  // A violation ends its run, so the search leaves out each property that is known to fail.
  const RunFamily unchecked = [](const Scenario& kept, std::uint64_t k) {
    Scenario scenario = in_original(kept, k);
    scenario.checks.clear();
    return scenario;
  };
  const SearchBudget budget = search_budget(regression, 4);
  const std::uint64_t needed = seeds_for_rate(regression, regression.guards->rate).value_or(0);
  for (bool has_changed = true; has_changed && !held.empty();) {
    has_changed = false;
    search_family(regression, with_properties(unchecked, held), 0, budget, jobs,
                  [&](const SearchTally& tally) {
                    for (const std::string& name : tally.failed_checks)
                      has_changed |= std::erase(held, name) != 0;
                    return has_changed || (tally.seeds >= needed && (tally.seeds >= kCheapSeeds ||
                                                                     tally.events >= kCheapEvents));
                  });
  }
  return held;
}

bool saved_run_violates(const Scenario& regression, Strings names) {
  if (names.empty()) return false;
  // Shrinking may have changed a setting on which a property depends.
  const Strings declared = declared_properties(regression, regression.backend->spec());
  std::erase_if(names, [&](const std::string& name) { return !contains(declared, name); });
  return has_failed(run_first_seed(with_properties(near_saved_run, names)(regression, 0)));
}

}  // namespace ordeal::tools
