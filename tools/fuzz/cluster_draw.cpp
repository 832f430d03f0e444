#include "tools/fuzz/cluster_draw.hpp"

#include <algorithm>

#include "tools/deploy/deployment_protocol.hpp"
#include "tools/exec/exec_protocol.hpp"
#include "tools/scenario/topology.hpp"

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
  if (runs_external_programs(base.protocol) && base.clients.count >= std::ssize(base.nodes)) {
    count = std::max(count, static_cast<int>(scenario.nodes.size()));
  }
}

void remove_unsound_liveness_check(Scenario& scenario) {
  if (scenario.protocol != kExec || scenario.network.loss.is_never()) return;
  std::erase_if(scenario.checks,
                [](const Check& check) { return check.kind == Check::Kind::available; });
}

}  // namespace ordeal::tools
