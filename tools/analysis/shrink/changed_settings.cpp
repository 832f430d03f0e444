#include "tools/analysis/shrink/changed_settings.hpp"

#include <algorithm>

#include "sim/faults/fault_text.hpp"
#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using NamedValues = std::vector<std::pair<std::string, std::string>>;

void add_machines(const Scenario& scenario, NamedValues& all) {
  if (scenario.groups.empty())
    all.emplace_back("nodes.count", std::to_string(scenario.nodes.size()));
  for (const ProtocolGroup& group : scenario.groups)
    all.emplace_back("nodes." + group.name + ".count", std::to_string(group.nodes.size()));
  for (const DomainSpec& domain : kDomainSpecs) {
    Strings names;
    for (const auto& [name, members] : domain_members(scenario, domain, true))
      names.push_back(name);
    if (!names.empty()) all.emplace_back(domain.plural, sim::names_text(names));
  }
  all.emplace_back("clients.count", std::to_string(scenario.clients.count));
}

NamedValues named_settings(Scenario scenario, bool is_scripted) {
  NamedValues all;
  const auto add = [&](const std::string& section, const auto& entries) {
    for (auto [name, value] : entries) {
      std::erase(value, '\n');
      all.emplace_back(section + '.' + name, value);
    }
  };
  add("settings", with_drawn_settings(scenario).settings);
  add_machines(scenario, all);
  for (const sim::ZoneLatency& pair : std::exchange(scenario.network.zone_latencies, {})) {
    all.emplace_back("network.between_zones." + pair.first + '.' + pair.second,
                     sim::distribution_text(pair.latency));
  }
  add("network", network_keys(scenario).entries());
  add("disk", disk_keys(scenario).entries());
  for (Scenario::ClockSetting& clock : scenario.clocks)
    all.emplace_back("clocks." + clock.node, clock_keys(clock).only({"drift", "offset"}).flow());
  if (is_scripted) {
    scenario.workload.operations_per_minute = 0;
    scenario.workload.operations_max = 0;
  }
  if (const auto arrivals = std::exchange(scenario.workload.arrivals, {})) {
    all.emplace_back("workload.arrivals",
                     "an open loop with " + counted(arrivals->bursts.size(), "burst"));
  }
  if (scenario.clients.count != 0) add("workload", workload_keys(scenario.workload).entries());
  add("time", time_keys(scenario).entries());
  return all;
}

}  // namespace

std::vector<ChangedSetting> changed_settings(const Scenario& original,
                                             const Scenario& counterexample) {
  const bool is_scripted = counterexample.workload.is_script_only();
  std::vector<ChangedSetting> changes;
  for (const auto& [name, value] : named_settings(original, is_scripted))
    changes.push_back({name, value, "none"});
  for (const auto& [name, value] : named_settings(counterexample, is_scripted)) {
    const auto same = std::ranges::find(changes, name, &ChangedSetting::name);
    if (same != changes.end()) {
      same->value = value;
    } else {
      changes.push_back({name, "none", value});
    }
  }
  std::erase_if(changes, [](const ChangedSetting& each) { return each.value == each.original; });
  return changes;
}

}  // namespace ordeal::tools
