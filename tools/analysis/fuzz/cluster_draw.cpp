#include "tools/analysis/fuzz/cluster_draw.hpp"

#include <algorithm>

#include "sim/faults/kinds.hpp"
#include "tools/core/scenario/topology.hpp"

namespace ordeal::tools {

void draw_nodes(const Chooser& choose, const protocols::ProtocolSpec& spec,
                const protocols::FuzzSpec& fuzz, Scenario& scenario) {
  const std::int64_t count = choose.number("nodes", {fuzz.nodes.begin(), fuzz.nodes.end()});
  scenario.nodes.clear();
  for (std::int64_t i = 1; i <= count; ++i) scenario.nodes.push_back('n' + std::to_string(i));
  scenario.groups.clear();
  for (const protocols::NodeGroupSpec& kind : spec.groups) {
    if (scenario.groups.empty()) {
      scenario.groups.push_back({kind.name, kind.name, scenario.nodes});
    } else if (const auto sizes = fuzz.group_sizes.find(kind.name);
               sizes != fuzz.group_sizes.end()) {
      const auto size = static_cast<std::size_t>(
          choose.number("nodes/" + kind.name, {sizes->second.begin(), sizes->second.end()}));
      scenario.groups.push_back({kind.name, kind.name, default_node_names(kind.name, size)});
    } else if (kind.min_healthy_nodes != nullptr && kind.default_count > 1) {
      const auto usual = static_cast<std::int64_t>(kind.default_count);
      const auto larger = std::min(usual + 2, static_cast<std::int64_t>(kind.count_max));
      const auto size = static_cast<std::size_t>(
          choose.number("nodes/" + kind.name, {usual, usual, usual, usual, larger, 1}));
      scenario.groups.push_back({kind.name, kind.name, default_node_names(kind.name, size)});
    }
  }
  add_default_groups(scenario, spec);
}

void draw_releases(const Chooser& choose, const protocols::FuzzUpgrade& upgrade,
                   Scenario& scenario) {
  for (const auto& [name, value] : upgrade.from) scenario.settings[name] = value;
  scenario.versions = {{"old", {}, {}, {}},
                       {"new", {}, {upgrade.to.begin(), upgrade.to.end()}, {}}};
  for (std::size_t i = 0; i < scenario.nodes.size(); ++i) {
    const std::string& node = scenario.nodes[i];
    const bool is_new = i == 1 || (i > 1 && choose.chance(node, 40));  // Both releases run.
    scenario.versions[is_new].nodes.push_back(node);
  }
}

void draw_rollout(const Chooser& choose, Scenario& scenario) {
  const std::int64_t count = choose.number("restarts", {2, 5, 12});
  const sim::Duration gap = scenario.run_time / count;
  for (std::int64_t k = 1; k <= count; ++k) {
    const Chooser own = choose / std::to_string(k);
    const std::string node = own.text("node", scenario.nodes);
    const std::string version = own.text("version", {"new", "new", "old"});
    sim::PlannedFault& restart = scenario.faults.emplace_back();
    restart.id = "rollout/" + std::to_string(k);
    restart.at = sim::Time{own.between("at", (k - 1) * gap, k * gap)};
    restart.lasts = own.between("lasts", gap / 50, gap / 5);
    restart.fault = sim::crash_fault(sim::Target::of_node(node), sim::UnsyncedWrites::random,
                                     sim::CrashOptions{.version = version});
  }
}

std::vector<sim::Target> domain_targets(const Scenario& scenario) {
  std::vector<sim::Target> targets;
  for (const DomainSpec& domain : kDomainSpecs) {
    for (const auto& [name, members] : domain_members(scenario, domain, false)) {
      targets.push_back({sim::Target::Kind::all, ""});
      targets.back().*domain.of_target = name;
    }
  }
  return targets;
}

void draw_client_count(const Chooser& choose, const Scenario& base, Scenario& scenario) {
  int& count = scenario.clients.count;
  count = static_cast<int>(choose.number("count", {count, 3, 4, 4, 6, 8}));
  if (base.traits().runs_processes && base.clients.count >= std::ssize(base.nodes)) {
    count = std::max(count, static_cast<int>(scenario.nodes.size()));
  }
}

void remove_unsound_liveness_check(Scenario& scenario) {
  const bool resends = !scenario.traits().has_pinned_clients && scenario.clients.retries;
  if (resends || scenario.network.loss.is_never()) return;
  std::erase_if(scenario.checks, [](const Check& check) { return check.is<AvailabilityCheck>(); });
}

}  // namespace ordeal::tools
