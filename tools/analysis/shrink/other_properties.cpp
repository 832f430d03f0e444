#include "tools/analysis/shrink/other_properties.hpp"

#include <algorithm>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/regression.hpp"
#include "tools/analysis/shrink/regression_source.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/support/numbers.hpp"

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
           std::ranges::contains(original.checks, check.name, &Check::name);
  });
  if (guards_property(regression) || regression.traits().runs_processes) return checks;
  for (const std::string& name : other_safety_properties(regression)) {
    if (checks_property(scenario, name))
      checks.emplace_back(name, PropertyCheck{}, original.location);
  }
  return checks;
}

// A violation ends its run, so a search that must see whole runs leaves out the failing checks.
Scenario without_checks(const Scenario& regression, std::uint64_t k) {
  Scenario scenario = in_original(regression, k);
  scenario.checks.clear();
  return scenario;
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
  const SearchBudget budget = search_budget(regression, 4);
  const std::uint64_t needed = seeds_for_rate(regression, regression.guards->rate).value_or(0);
  for (bool has_changed = true; has_changed && !held.empty();) {
    has_changed = false;
    search_family(regression, with_properties(without_checks, held), 0, budget, jobs,
                  [&](const SearchTally& tally) {
                    for (const FailureKey& key : tally.keys)
                      has_changed |= std::erase(held, key.check) != 0;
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
    if (std::erase_if(checks,
                      [&](const Check& check) { return tally.has_failure_of(check.name); }) == 0)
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

std::uint64_t count_rules(const Scenario& regression, const FailureKey& key,
                          const SearchTally& measured, int jobs) {
  if (key.site.empty() || !guards_property(regression)) return 0;
  // A rare rule that this search missed could later stand in for the guarded one.
  Coverage held = search_family(regression, without_checks, 0, {kCheapSeeds, kCheapEvents}, jobs,
                                [](const SearchTally&) { return false; })
                      .held_rules;
  merge_coverage(measured.held_rules, held);
  // A fix need not reach a rule that no passing seed has, as in `if (bad) expect(false)`.
  if (measured.passed > 0 && !held[key.check].contains(key.site)) return 0;
  held[key.check][key.site] = true;
  return held[key.check].size();
}

std::optional<std::string> doubt_about_rules(const Scenario& regression, const Strings& added,
                                             const Coverage& held_rules) {
  const RegressionGuard& guards = *regression.guards;
  const std::string guarded = guards.breaks.literal_key().check;
  std::set<std::string> sites;
  for (const auto& [property, rules] : held_rules) {
    if (property != guarded && !contains(added, property)) continue;
    for (const auto& [site, has_held] : rules) sites.insert(site);
  }
  if (sites.size() >= guards.rules) return std::nullopt;
  return "the search has reached " + std::to_string(sites.size()) + " of " +
         counted(guards.rules, "rule") + " of " + guarded +
         ", and may lack the one that failed at " + guards.site +
         ". If the fix has removed a rule or moved it to an older property, lower guards.rules";
}

bool saved_run_violates(const Scenario& regression, Strings names) {
  if (names.empty()) return false;
  // Shrinking may have changed a setting on which a property depends.
  const Strings declared = declared_properties(regression, regression.backend->spec());
  std::erase_if(names, [&](const std::string& name) { return !contains(declared, name); });
  return has_failed(run_and_confirm(with_properties(near_saved_run, names)(regression, 0)));
}

}  // namespace ordeal::tools
