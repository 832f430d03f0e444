#include "tools/core/run/healthy_nodes.hpp"

#include <algorithm>
#include <set>

#include "sim/core/qualified_name.hpp"
#include "sim/faults/registry.hpp"

namespace ordeal::tools {
namespace {

sim::NodeId id_of(std::size_t index) { return {static_cast<std::uint32_t>(index)}; }

// Returns true if any of the faults affects the link between `a` and `b`, in either direction.
bool is_touched(const std::vector<const sim::FaultRecord*>& faults, sim::NodeId a, sim::NodeId b) {
  return std::ranges::any_of(faults, [&](const sim::FaultRecord* fault) {
    return std::ranges::any_of(fault->victims.links, [&](const sim::LinkSet& links) {
      return links.contains(a, b) || links.contains(b, a);
    });
  });
}

bool is_gray_failure(const sim::FaultRecord& fault, const protocols::LeaderCondition& condition) {
  const sim::FaultSpec* spec = sim::find_fault(fault.kind);
  const sim::GrayFailure gray = spec != nullptr ? spec->gray_failure : sim::GrayFailure::no;
  return gray == sim::GrayFailure::degradation ||
         (gray == sim::GrayFailure::partial_cut && !condition.tolerates_partial_cuts);
}

bool leaves_damage(const sim::FaultRecord& fault) {
  const sim::FaultSpec* spec = sim::find_fault(fault.kind);
  return spec != nullptr && spec->leaves_damage;
}

// Returns true if the fault affects the node or one of its links to the other `machines`.
bool affects_node(const sim::FaultRecord& fault, sim::NodeId node, std::size_t machines) {
  if (std::ranges::contains(fault.victims.nodes, node)) return true;
  for (std::size_t other = 0; other < machines; ++other) {
    if (id_of(other) != node && is_touched({&fault}, node, id_of(other))) return true;
  }
  return false;
}

// Returns true if the node or one of its components has one of `roles` at some time from `begin`
// until before `end`.
bool has_role_between(const RunResult& result, const std::string& node,
                      const std::vector<std::string>& roles, sim::Time begin, sim::Time end) {
  std::set<std::string> holders;
  for (const RoleChange& change : result.cluster.roles) {
    if (change.node != node) continue;
    if (change.time >= end || (!holders.empty() && change.time > begin)) break;
    const auto matches = [&](const auto& role) { return sim::matches_name(role, change.role); };
    if (std::ranges::any_of(roles, matches)) {
      holders.insert(change.holder());
    } else {
      holders.erase(change.holder());
    }
  }
  return !holders.empty();
}

}  // namespace

std::vector<NodesNeeded> nodes_needed_by(const protocols::ProtocolSpec& spec,
                                         const protocols::Cluster& cluster) {
  std::vector<NodesNeeded> needed;
  const auto add = [&](const std::string& kind, const std::vector<sim::NodeId>& nodes,
                       const auto& minimum) {
    if (nodes.empty()) return;
    needed.push_back(
        {kind, nodes, minimum ? minimum(cluster.settings, nodes.size()) : nodes.size()});
  };
  add(spec.groups.size() > 1 ? spec.groups.front().name : "", cluster.nodes,
      spec.availability.min_healthy_nodes);
  for (std::size_t i = 1; i < spec.groups.size(); ++i) {
    const protocols::NodeGroupSpec& kind = spec.groups[i];
    add(kind.name, cluster.group(kind.name), kind.min_healthy_nodes);
  }
  if (!spec.groups.empty()) return needed;
  for (const auto& [kind, nodes] : cluster.groups) {  // groups that the scenario declares
    if (nodes != cluster.nodes) add(kind, nodes, spec.availability.min_healthy_nodes);
  }
  return needed;
}

bool are_enough(const std::vector<sim::NodeId>& healthy, const std::vector<NodesNeeded>& needed) {
  return std::ranges::all_of(needed, [&](const NodesNeeded& kind) {
    const auto is_healthy = [&](sim::NodeId id) { return std::ranges::contains(healthy, id); };
    return static_cast<std::size_t>(std::ranges::count_if(kind.nodes, is_healthy)) >= kind.count;
  });
}

const sim::FaultRecord* gray_failure_of_leader(const RunResult& result, sim::Time begin,
                                               sim::Time end) {
  const std::size_t machines = result.node_names.size();
  for (const sim::FaultRecord& fault : result.faults) {
    const bool is_flapping = !result.cluster.leader_condition.tolerates_flapping && fault.ended &&
                             begin < *fault.ended && *fault.ended < end;
    const sim::Time from = std::max(begin, fault.began);
    const sim::Time until = is_flapping ? end : std::min(end, fault.ended.value_or(end));
    if (from >= until || !(is_flapping || is_gray_failure(fault, result.cluster.leader_condition)))
      continue;
    for (std::size_t node = 0; node < machines; ++node) {
      if (affects_node(fault, id_of(node), machines) &&
          has_role_between(result, result.node_names[node], result.cluster.leader_condition.roles,
                           from, until)) {
        return &fault;
      }
    }
  }
  return nullptr;
}

std::vector<sim::NodeId> healthy_nodes(const std::vector<sim::FaultRecord>& faults,
                                       const ClusterSize& machines, sim::Time begin,
                                       sim::Time end) {
  std::vector<const sim::FaultRecord*> active;
  std::vector<bool> is_victim(machines.all, false);
  for (const sim::FaultRecord& fault : faults) {
    const bool is_over = fault.ended && *fault.ended <= begin && !leaves_damage(fault);
    if (!fault.affected_any_node || is_over || fault.began >= end) continue;
    if (fault.victims.nodes.empty() && fault.victims.links.empty()) return {};  // affects all
    active.push_back(&fault);
    for (const sim::NodeId victim : fault.victims.nodes) is_victim[victim.value] = true;
  }
  if (std::find(is_victim.begin() + static_cast<std::ptrdiff_t>(machines.nodes), is_victim.end(),
                true) != is_victim.end()) {
    return {};
  }
  std::vector<sim::NodeId> healthy;
  for (std::size_t node = 0; node < machines.nodes; ++node) {
    bool reaches_clients = !is_victim[node];
    for (std::size_t client = machines.nodes; client < machines.all && reaches_clients; ++client) {
      reaches_clients = !is_touched(active, id_of(node), id_of(client));
    }
    if (reaches_clients) healthy.push_back(id_of(node));
  }
  // Repeatedly remove the node with the most faulty links. If a single node is isolated, this
  // removes exactly that node.
  while (true) {
    const auto bad_links = [&](sim::NodeId node) {
      return std::ranges::count_if(healthy, [&](sim::NodeId other) {
        return other != node && is_touched(active, node, other);
      });
    };
    const auto worst = std::ranges::max_element(healthy, {}, bad_links);
    if (worst == healthy.end() || bad_links(*worst) == 0) return healthy;
    healthy.erase(worst);
  }
}

}  // namespace ordeal::tools
