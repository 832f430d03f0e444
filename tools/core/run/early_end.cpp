#include "tools/core/run/early_end.hpp"

#include <algorithm>
#include <set>

#include "tools/core/run/recovery.hpp"

namespace ordeal::tools {

std::vector<Violation> violated_invariants(const Scenario& scenario,
                                           const std::vector<protocols::Property>& properties) {
  std::vector<Violation> violations;
  for (const protocols::Property& property : properties) {
    if (property.kind != protocols::PropertyKind::always || !property.is_violated()) continue;
    const auto covers = [&](const Check& check) { return selects_property(check, property); };
    if (std::ranges::any_of(scenario.checks, covers)) {
      violations.push_back({property.name, kPropertyCode, property.first_violation_at});
    }
  }
  return violations;
}

std::optional<Violation> first_awaited(const Scenario& scenario,
                                       std::vector<Violation> violations) {
  std::set<std::string> awaited;
  if (!scenario.expect.violation_name.empty()) awaited.insert(scenario.expect.violation_name);
  if (scenario.guards) awaited.insert(scenario.guards->breaks);
  std::ranges::stable_sort(violations, {}, &Violation::at);
  for (const Violation& violation : violations) {
    awaited.erase(violation.check);
    awaited.erase(violation.code);
    if (awaited.empty()) return violation;
  }
  return std::nullopt;
}

}  // namespace ordeal::tools
