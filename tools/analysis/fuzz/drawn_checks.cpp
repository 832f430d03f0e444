#include "tools/analysis/fuzz/drawn_checks.hpp"

#include "checkers/registry/registry.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kSearchSteps = 300'000;

// A history with many timeouts can take a checker as long as a thousand other runs.
void limit_searches(Scenario& scenario) {
  for (Check& check : scenario.checks) {
    auto* options = check.get_if<HistoryCheck>();
    if (options == nullptr || options->budget != 0 || scenario.traits().runs_processes) continue;
    if (reads_option(*checkers::find_checker(check.name), "", "budget"))
      options->budget = kSearchSteps;
  }
}

// A command may change the number of nodes that the protocol needs, and a network that the user
// has chosen may be too bad for any service.
void add_liveness_check(const FuzzTemplate& base, const protocols::FuzzSpec& fuzz,
                        Scenario& scenario) {
  const std::size_t nodes = main_nodes(scenario).size();
  // If the protocol promises no service with these settings, only the user's own check remains.
  if (base.spec->availability.min_healthy_nodes &&
      base.spec->availability.min_healthy_nodes(scenario.settings, nodes) > nodes) {
    std::erase_if(scenario.checks, [](const Check& check) {
      return check.is<ProgressCheck>() && check.location.file.empty();
    });
    return;
  }
  const bool has_zones = !scenario.network.zone_latencies.empty();
  if (base.is_fixed("network") || base.is_fixed("disk") || has_zones) return;
  if (!fuzz.served_within || *fuzz.served_within >= scenario.run_time) return;
  if (base.is_fixed("check") || !scenario.steps.empty() || scenario.clients.count == 0) return;
  scenario.checks.emplace_back("available", AvailabilityCheck{.served_within = fuzz.served_within});
}

}  // namespace

void adapt_checks(const FuzzTemplate& base, const protocols::FuzzSpec& fuzz, Scenario& scenario) {
  limit_searches(scenario);
  add_liveness_check(base, fuzz, scenario);
}

}  // namespace ordeal::tools
