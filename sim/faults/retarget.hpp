#pragma once
// Implements Fault::retargeted() by calling the function that created a fault with edited
// arguments.

#include "sim/faults/kinds.hpp"

namespace ordeal::sim {

/// These functions apply `edit` to the targets in one argument. Other types contain none.
template <class Other>
void edit_targets(Other&, const TargetEdit&) {}

inline void edit_targets(Target& target, const TargetEdit& edit) { edit(target); }

inline void edit_node_name(std::string& name, const TargetEdit& edit) {
  Target target = Target::of_node(name);
  edit(target);
  name = target.name;
}

inline void edit_targets(std::vector<std::string>& nodes, const TargetEdit& edit) {
  for (std::string& node : nodes) edit_node_name(node, edit);
}

inline void edit_targets(NodeGroups& groups, const TargetEdit& edit) {
  for (std::vector<std::string>& nodes : groups) edit_targets(nodes, edit);
}

inline void edit_targets(Links& links, const TargetEdit& edit) {
  if (links.kind == Links::Kind::touching) edit(links.target);
  if (links.kind != Links::Kind::one) return;
  edit_node_name(links.from, edit);
  edit_node_name(links.to, edit);
}

inline void edit_targets(MessageTarget& messages, const TargetEdit& edit) {
  if (messages.from) edit(*messages.from);
  if (messages.to) edit(*messages.to);
}

/// Returns the last argument of make_fault() for the fault that `create(arguments...)` returns.
template <class Create, class... Arguments>
Fault::Retarget retarget_with(Create create, const Arguments&... arguments) {
  return [=](const TargetEdit& edit) {
    const auto edited = [&](auto argument) {
      edit_targets(argument, edit);
      return argument;
    };
    return create(edited(arguments)...);
  };
}

}  // namespace ordeal::sim
