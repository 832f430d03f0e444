#include "protocols/api/combined_properties.hpp"

#include <algorithm>
#include <iterator>

namespace ordeal::protocols {
namespace {

// Adds the results of `property`, which belongs to `instance`, to `total`.
void merge_property(Property& total, const Property& property, const std::string& instance) {
  total.checks += property.checks;
  total.violations += property.violations;
  std::ranges::copy(property.held_rules, std::back_inserter(total.held_rules));
  const auto qualified = [&](const std::string& text) {
    return instance.empty() ? text : instance + ": " + text;
  };
  if (property.pending && !total.pending) total.pending = qualified(*property.pending);
  std::vector<PropertyViolation>& first = total.first_violations;
  for (PropertyViolation violation : property.first_violations) {
    const auto same = std::ranges::find(first, violation.key, &PropertyViolation::key);
    if (same != first.end() && same->event <= violation.event) continue;
    if (same != first.end()) first.erase(same);
    violation.description = qualified(violation.description);
    const auto is_later = [&](const auto& other) { return other.event > violation.event; };
    first.insert(std::ranges::find_if(first, is_later), violation);
  }
}

}  // namespace

void CombinedProperties::add(std::unique_ptr<Properties> properties, const std::string& instance,
                             const std::string& group) {
  parts_.push_back({std::move(properties), instance, group.empty() ? instance : group});
}

void CombinedProperties::check_liveness() {
  for (const Part& part : parts_) part.properties->check_liveness();
}

std::vector<std::string> CombinedProperties::unsatisfied_liveness() {
  std::vector<std::string> all;
  for (const Part& part : parts_)
    std::ranges::move(part.properties->unsatisfied_liveness(), std::back_inserter(all));
  return all;
}

void CombinedProperties::before_final_reads() {
  for (const Part& part : parts_) part.properties->before_final_reads();
}

void CombinedProperties::finish() {
  for (const Part& part : parts_) part.properties->finish();
}

void CombinedProperties::before_healing() {
  for (const Part& part : parts_) part.properties->before_healing();
}

bool CombinedProperties::had_time_to_converge() const {
  return std::ranges::all_of(
      parts_, [](const Part& part) { return part.properties->had_time_to_converge(); });
}

std::vector<Diagnostic> CombinedProperties::diagnostics() const {
  std::vector<Diagnostic> all;
  for (const Part& part : parts_)
    std::ranges::move(part.properties->diagnostics(), std::back_inserter(all));
  return all;
}

std::vector<Warning> CombinedProperties::warnings() const {
  std::vector<Warning> all;
  for (const Part& part : parts_)
    std::ranges::move(part.properties->warnings(), std::back_inserter(all));
  return all;
}

sim::Duration CombinedProperties::extend_run() {
  sim::Duration longest{};
  for (const Part& part : parts_) longest = std::max(longest, part.properties->extend_run());
  return longest;
}

const std::vector<Property>& CombinedProperties::all() const {
  merged_.clear();
  for (const Part& part : parts_) {
    for (const Property& property : part.properties->all()) {
      auto total = std::ranges::find(merged_, property.name, &Property::name);
      if (total == merged_.end()) {
        total = merged_.emplace(total);
        total->name = property.name;
        total->kind = property.kind;
      }
      merge_property(*total, property, part.instance);
    }
  }
  return merged_;
}

}  // namespace ordeal::protocols
