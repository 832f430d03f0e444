#include "protocols/api/property.hpp"

#include <algorithm>

namespace ordeal::protocols {

std::string CallSite::text() const {
  const std::string path = file;
  return path.substr(path.rfind('/') + 1) + ':' + std::to_string(line);
}

void Properties::held(std::size_t property, CallSite rule) {
  Property& entry = properties_[property];
  ++entry.checks;
  for (const CallSite& known : entry.held_rules) {
    if (known.line == rule.line && known.file == rule.file) return;
  }
  entry.held_rules.push_back(rule);
}

void Properties::violated(std::size_t property, ViolationKey key, std::string description,
                          sim::Time when, std::uint64_t event) {
  constexpr std::size_t kKeysMax = 1000;
  Property& entry = properties_[property];
  ++entry.checks;
  ++entry.violations;
  std::vector<PropertyViolation>& first = entry.first_violations;
  if (first.size() > kKeysMax || std::ranges::count(first, key, &PropertyViolation::key) != 0)
    return;
  if (first.size() == kKeysMax) key = {.cause = "other"};
  first.push_back({std::move(key), std::move(description), when, event});
}

std::vector<std::string> Properties::unsatisfied_liveness() {
  std::vector<Property> recorded = properties_;
  check_liveness();
  std::vector<std::string> names;
  for (std::size_t i = 0; i < recorded.size(); ++i) {
    const Property& now = properties_[i];
    if (now.pending || now.violations > recorded[i].violations) names.push_back(now.name);
  }
  properties_ = std::move(recorded);
  return names;
}

}  // namespace ordeal::protocols
