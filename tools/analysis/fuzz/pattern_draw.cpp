#include "tools/analysis/fuzz/pattern_draw.hpp"

#include "sim/faults/registry.hpp"

namespace ordeal::tools {

using Names = std::vector<std::string>;

// Chooses the kind of event first, so that the few failpoints and roles are not outnumbered by the
// message types.
std::optional<sim::Trigger> draw_trigger(const Chooser& choose, const Vocabulary& vocabulary) {
  using Kind = sim::Trigger::Kind;
  Names labels;
  std::vector<std::pair<Kind, const Names*>> events;
  const auto add = [&](const char* label, Kind kind, const Names& names) {
    if (names.empty()) return;
    labels.emplace_back(label);
    events.emplace_back(kind, &names);
  };
  for (int weight = 0; weight < 2; ++weight)
    add("failpoint", Kind::failpoint, vocabulary.failpoints);
  add("role", Kind::role, vocabulary.roles);
  add("sent", Kind::sent, vocabulary.messages);
  add("delivered", Kind::delivered, vocabulary.messages);
  if (events.empty()) return std::nullopt;
  const std::size_t event = choose.index("trigger", labels);
  return sim::Trigger{events[event].first, choose.text(labels[event], *events[event].second), "",
                      1};
}

void remove_unfit_faults(FaultSpace& space) {
  std::erase_if(space.faults, [&](const auto* form) { return nodes_for(*form, space).empty(); });
  if (space.nodes.size() >= 3) return;
  std::erase_if(space.faults, [&](const protocols::FuzzFault* form) {
    sim::Decisions scratch(0);
    const Chooser choose(scratch, "trial");
    PatternDraw draw(choose, choose, space, *form, {sim::Target::Kind::any, ""});
    return sim::find_fault_draw(form->kind)(draw) == nullptr;
  });
}

Names nodes_for(const protocols::FuzzFault& form, const FaultSpace& space) {
  const auto command = form.choices.find("command");
  if (command == form.choices.end()) return space.nodes;
  Names nodes;
  for (const DeclaredNames::Command& each : space.commands) {
    if (each.name == command->second)
      nodes.insert(nodes.end(), each.nodes.begin(), each.nodes.end());
  }
  std::erase_if(nodes, [&](const auto& node) { return !std::ranges::contains(space.nodes, node); });
  return nodes;
}

}  // namespace ordeal::tools
