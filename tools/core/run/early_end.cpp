#include "tools/core/run/early_end.hpp"

#include <algorithm>

#include "tools/core/run/recovery.hpp"

namespace ordeal::tools {

std::vector<Violation> violated_invariants(const Scenario& scenario,
                                           const std::vector<protocols::Property>& properties) {
  std::vector<Violation> violations;
  for (const protocols::Property& property : properties) {
    if (property.kind != protocols::PropertyKind::always || !property.is_violated()) continue;
    const auto covers = [&](const Check& check) { return selects_property(check, property); };
    if (std::ranges::none_of(scenario.checks, covers)) continue;
    for (const auto& [key, description, at, event] : property.first_violations)
      violations.push_back({property_failure(property.name, key), at});
  }
  return violations;
}

std::optional<Violation> first_awaited(const Scenario& scenario,
                                       std::vector<Violation> violations) {
  std::vector<FailurePattern> awaited;
  if (!scenario.expect.failure.empty()) awaited.push_back(scenario.expect.failure);
  if (scenario.guards) awaited.push_back(scenario.guards->breaks);
  // A checker may report another anomaly for a longer history.
  if (scenario.focus && (scenario.focus->code.empty() || scenario.focus->code == kPropertyCode))
    awaited.push_back(*scenario.focus);
  std::ranges::stable_sort(violations, {}, &Violation::at);
  for (const Violation& violation : violations) {
    std::erase_if(awaited, [&](const auto& pattern) { return pattern.matches(violation.key); });
    if (awaited.empty() && !is_known(scenario.known_failures, violation.key)) return violation;
  }
  return std::nullopt;
}

}  // namespace ordeal::tools
