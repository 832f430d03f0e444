#include <algorithm>

#include "sim/faults/fault.hpp"

namespace ordeal::sim {

namespace {

// Returns those of `nodes` that have `role` with the highest number of their component.
std::vector<NodeId> role_holders(const World& world, const std::vector<NodeId>& nodes,
                                 const std::string& role) {
  const std::vector<const Node*> candidates = world.role_holders(nodes, role);
  std::vector<NodeId> holders;
  for (const Node* node : candidates) {
    const bool is_superseded = std::ranges::any_of(candidates, [&](const Node* other) {
      return other->role() == node->role() && other->role_number() > node->role_number();
    });
    if (!is_superseded && (holders.empty() || holders.back() != node->id()))
      holders.push_back(node->id());
  }
  return holders;
}

}  // namespace

NodeId FaultContext::choose(const std::vector<NodeId>& from, const std::string& decision) const {
  std::vector<std::string> names;
  names.reserve(from.size());
  for (const NodeId node : from) names.push_back(world_.node(node).name());
  return from[world_.decisions().choice(Name::parse(decision), names, decision)];
}

std::vector<NodeId> FaultContext::resolve(const Target& target, const std::string& fault) const {
  if (!target.group.empty()) {
    FaultContext members = *this;
    std::erase_if(members.nodes_,
                  [&](NodeId id) { return world_.kernel().machine(id).group != target.group; });
    return members.resolve({target.kind, target.name}, fault);
  }
  switch (target.kind) {
    case Target::Kind::node:
      return find({target.name});
    case Target::Kind::role: {
      const std::vector<NodeId> holders = role_holders(world_, nodes_, target.name);
      if (holders.size() > 1) return {choose(holders, fault + "/target")};
      return holders;
    }
    case Target::Kind::trigger_node:
      if (trigger_node_ != kNoNode) return {trigger_node_};
      [[fallthrough]];
    case Target::Kind::any:
      if (nodes_.empty()) return {};
      return {choose(nodes_, fault + "/target")};
    case Target::Kind::minority: {
      std::vector<NodeId> left = nodes_;
      std::vector<NodeId> chosen;
      const std::size_t count = nodes_.empty() ? 0 : (nodes_.size() - 1) / 2;
      while (chosen.size() < count) {
        const std::string number = std::to_string(chosen.size() + 1);
        chosen.push_back(choose(left, fault + "/target/" + number));
        std::erase(left, chosen.back());
      }
      std::sort(chosen.begin(), chosen.end());
      return chosen;
    }
    case Target::Kind::all:
      return nodes_;
  }
  return {};
}

FaultContext FaultContext::with_trigger_node(NodeId node) const {
  FaultContext context = *this;
  context.trigger_node_ = node;
  return context;
}

std::vector<NodeId> FaultContext::find(const std::vector<std::string>& names) const {
  std::vector<NodeId> found;
  for (const std::string& name : names) {
    if (const Node* node = world_.find(name)) found.push_back(node->id());
  }
  std::sort(found.begin(), found.end());
  return found;
}

std::vector<NodeId> FaultContext::others(const std::vector<NodeId>& nodes) const {
  std::vector<NodeId> rest;
  for (const NodeId node : nodes_) {
    if (std::find(nodes.begin(), nodes.end(), node) == nodes.end()) rest.push_back(node);
  }
  return rest;
}

std::string FaultContext::text(const std::vector<NodeId>& nodes) const {
  std::string names;
  for (const NodeId node : nodes) names += (names.empty() ? "" : " ") + world_.node(node).name();
  return nodes.size() == 1 ? names : "{" + names + "}";
}

}  // namespace ordeal::sim
