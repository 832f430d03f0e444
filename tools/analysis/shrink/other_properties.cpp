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

// Returns the checks of `scenario` that find_held_checks() considers.
std::vector<Check> dropped_checks(const Scenario& regression, const Scenario& scenario) {
  const Scenario& original = *regression.guards->original;
  if (scenario.workload.kind != original.workload.kind) return {};
  std::vector<Check> checks = scenario.checks;
  std::erase_if(checks, [&](const Check& check) {
    return !check.is<HistoryCheck>() ||
           std::ranges::count(original.checks, check.name, &Check::name) != 0;
  });
  if (guards_property(regression) || regression.traits().runs_processes) return checks;
  for (const std::string& name : other_safety_properties(regression)) {
    if (checks_property(scenario, name))
      checks.emplace_back(name, PropertyCheck{}, original.location);
  }
  return checks;
}

// The guarded check is left out, because its violation could end a run early.
RunFamily with_only(const std::vector<Check>& checks) {
  return [checks](const Scenario& regression, std::uint64_t k) {
    Scenario scenario = in_fault_model(regression, k);
    if (!scenario.server_traits().checks_all_properties) scenario.checks.clear();
    scenario.checks.insert(scenario.checks.end(), checks.begin(), checks.end());
    return scenario;
  };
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

Strings find_held_checks(const Scenario& regression, const Scenario& found_in, int jobs) {
  const std::optional<SourceEdits> edits =
      found_in.guards ? SourceEdits::load(found_in, {}) : std::nullopt;
  std::vector<Check> checks = dropped_checks(regression, edits ? edits->source() : found_in);
  const auto is_enough = [](const SearchTally& tally) { return tally.seeds >= kOtherCheckSeeds; };
  while (!checks.empty()) {  // One violation may hide another.
    const SearchTally tally = search_family(regression, with_only(checks), 0,
                                            search_budget(regression, 2), jobs, is_enough, true);
    if (std::erase_if(checks, [&](const Check& check) {
          return tally.failed_checks.contains(check.name);
        }) == 0)
      break;
  }
  Strings held;
  for (const Check& check : checks) held.push_back(check.name);
  return held;
}

RunFamily with_held_checks(const Scenario& regression) {
  if (!regression.guards->original || regression.guards->held.empty()) return nullptr;
  const std::optional<SourceEdits> edits = SourceEdits::load(regression, {});
  if (!edits) return nullptr;
  std::vector<Check> checks = dropped_checks(regression, edits->source());
  std::erase_if(checks,
                [&](const Check& check) { return !contains(regression.guards->held, check.name); });
  return checks.empty() ? nullptr : with_only(checks);
}

bool saved_run_violates(const Scenario& regression, Strings names) {
  if (names.empty()) return false;
  // Shrinking may have changed a setting on which a property depends.
  const Strings declared = declared_properties(regression, regression.backend->spec());
  std::erase_if(names, [&](const std::string& name) { return !contains(declared, name); });
  return has_failed(run_first_seed(with_properties(near_saved_run, names)(regression, 0)));
}

}  // namespace ordeal::tools
