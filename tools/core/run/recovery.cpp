#include "tools/core/run/recovery.hpp"

#include <algorithm>
#include <array>

#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::tools {
namespace {

bool needs_final_state(const Scenario& scenario) {
  return std::ranges::any_of(scenario.checks, &relies_on_final_reads);
}

bool has_unsatisfied_property(const Scenario& scenario, protocols::Properties* properties) {
  if (properties == nullptr) return false;
  protocols::Property property;
  property.kind = protocols::PropertyKind::eventually;
  for (std::string& name : properties->unsatisfied_liveness()) {
    property.name = std::move(name);
    const auto selects = [&](const Check& check) { return selects_property(check, property); };
    if (std::ranges::any_of(scenario.checks, selects)) return true;
  }
  return false;
}

}  // namespace

void heal_all_faults(sim::World& world, sim::FaultDriver& faults,
                     const std::vector<sim::NodeId>& nodes) {
  faults.end_all();
  world.disable_buggify();
  for (const sim::NodeId node : nodes) {
    world.resume(node);
    world.start(node);
  }
}

sim::Duration longest_prolongation(const Scenario& scenario) {
  if (!has_check<ProgressCheck>(scenario)) return {};
  return std::min<sim::Duration>(longest_recovery(scenario) - scenario.recovery_time,
                                 std::chrono::seconds(20));
}

bool relies_on_final_reads(const Check& check) {
  constexpr std::array<std::string_view, 5> kCheckers = {
      "set", "total-queue", "kafka", "convergence", protocols::kEventualConsistency};
  if (!check.is<HistoryCheck>() || check.model() == "weak") return false;
  const bool is_eventual =
      check.model() == "eventual" || (check.name == "set-full" && check.model().empty());
  return is_eventual || std::ranges::contains(kCheckers, check.name);
}

bool ends_with_final_reads(const Scenario& scenario) {
  const auto measures = [](const Check& check) {
    return check.is<AvailabilityCheck>() || check.is<CostCheck>() || check.is<CostReport>() ||
           check.load() != nullptr;
  };
  return scenario.server_traits().has_start_up && std::ranges::none_of(scenario.checks, measures);
}

bool selects_property(const Check& check, const protocols::Property& property) {
  if (check.is<PropertyCheck>()) return check.name == property.name;
  return check.is<AllPropertiesCheck>() && property.kind != protocols::PropertyKind::sometimes;
}

bool is_settling(const Scenario& scenario, const RecoveryService& service,
                 protocols::Properties* properties) {
  if (!needs_final_state(scenario)) return false;
  if (service.open_operations > 0 && !scenario.workload.is_script_only()) return true;
  return properties != nullptr &&
         (!properties->had_time_to_converge() || has_unsatisfied_property(scenario, properties));
}

bool is_liveness_undecided(const Scenario& scenario, const RecoveryService& service,
                           protocols::Properties* properties) {
  return service.are_final_reads_stalled() ||
         (service.final_readers > 0 && needs_final_state(scenario)) ||
         has_unsatisfied_property(scenario, properties);
}

std::optional<sim::Time> next_recovery_step(sim::Time healed_at, sim::Time now, sim::Time limit) {
  constexpr sim::Duration kStepMin = std::chrono::milliseconds(100);
  if (now >= limit) return std::nullopt;
  const auto step = std::chrono::floor<std::chrono::milliseconds>((now - healed_at) / 8);
  return std::min(limit, now + std::max<sim::Duration>(step, kStepMin));
}

std::string last_error_text(const std::string& error) {
  return error.empty() ? "" : " (last error: " + error + ')';
}

}  // namespace ordeal::tools
