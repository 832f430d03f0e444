#include "tools/core/run/node_states.hpp"

#include <algorithm>

namespace ordeal::tools {
namespace {

// Only the last cells of a row are shown, because the tail of a log is the informative part.
constexpr std::size_t kCellsMax = 12;

}  // namespace

std::string join_components(const ByComponent& texts, const std::string& separator) {
  std::string all;
  for (const auto& [component, text] : texts) {
    if (!text.empty()) all += (all.empty() ? "" : separator) + text;
  }
  return all;
}

std::string row_name(const sim::Node& node, const protocols::StateRow& row) {
  return node.component_name().empty() ? row.name : node.component_name() + '.' + row.name;
}

void NodeStatusTracker::add(const sim::TraceEvent& event, sim::NodeNames names) {
  using enum sim::EventKind;
  if (event.node == sim::kNoNode) return;
  Node& node = nodes_[event.node];
  node.name = names.of(event.node);
  if (event.kind == crash) node = {node.name, {{"", "down"}}, {}, false};
  if (event.kind == start) node.roles.clear();
  if (event.kind == pause) node.is_paused = true;
  if (event.kind == resume) node.is_paused = false;
  if (event.kind != role) return;
  std::string& text = node.roles[component_of_role(event.label)];
  text = event.label;
  if (role_number_.empty()) return;
  text += " of " + role_number_ + ' ' + std::to_string(event.detail);
}

void NodeStatusTracker::set_state(const sim::Node& node,
                                  const std::vector<protocols::StateRow>& rows) {
  std::string text;
  for (const protocols::StateRow& row : rows) {
    const std::size_t first = row.cells.size() - std::min(row.cells.size(), kCellsMax);
    text += (text.empty() ? "" : "  ") + row_name(node, row) + (first > 0 ? " ..." : "");
    for (std::size_t i = first; i < row.cells.size(); ++i) text += ' ' + row.cells[i];
  }
  nodes_[node.id()].states[node.component_name()] = text;
}

std::vector<std::string> NodeStatusTracker::lines(const std::vector<std::string>& only) const {
  std::vector<std::string> lines;
  for (const auto& [id, node] : nodes_) {
    if (!only.empty() && !std::ranges::contains(only, node.name)) continue;
    const std::string role = join_components(node.roles, ", ");
    const std::string state = join_components(node.states, "  ");
    if (role.empty() && state.empty()) continue;  // a client node
    std::string line = node.name;
    if (!role.empty()) line += "  " + role + (node.is_paused ? ", paused" : "");
    if (!state.empty()) line += "  " + state;
    lines.push_back(line);
  }
  return lines;
}

std::vector<std::string> node_statuses_at(sim::Time instant, const Scenario& scenario,
                                          const protocols::ProtocolSpec& spec,
                                          const RunOptions& options,
                                          const std::vector<std::string>& only) {
  NodeStatusTracker statuses(spec);
  sim::World* world = nullptr;
  RunOptions until = options;
  until.on_event = [&](std::uint64_t, const sim::TraceEvent& event, sim::NodeNames names) {
    statuses.add(event, names);
  };
  until.on_world = [&, others = options.on_world](sim::World* made) {
    world = made;
    if (made != nullptr && spec.diagrams.watch_states) {
      spec.diagrams.watch_states(
          *made, [&](const sim::Node& node, const auto& rows) { statuses.set_state(node, rows); });
    }
    if (others) others(made);
  };
  OngoingRun run(scenario, spec, until);
  run.advance_to(instant);
  std::vector<std::string> names;
  for (std::uint32_t id = 0; id < world->node_count(); ++id) {
    names.push_back(world->node({id}).name());
  }
  for (std::uint32_t id = 0; id < scenario.nodes.size(); ++id) {
    const std::string state = world->node({id}).state_text({&names});
    if (!state.empty()) statuses.set_state({id}, state);
  }
  until.on_world(nullptr);
  return statuses.lines(only);
}

}  // namespace ordeal::tools
