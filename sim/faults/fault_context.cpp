#include <algorithm>

#include "sim/faults/fault.hpp"
#include "sim/faults/random_plan.hpp"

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

// Returns the distinct values of a property of the machines, in order of their first node.
std::vector<std::string> values_of(World& world, const std::vector<NodeId>& nodes,
                                   std::string Machine::*property) {
  std::vector<std::string> values;
  for (const NodeId node : nodes) {
    const std::string& value = world.kernel().machine(node).*property;
    if (!std::ranges::contains(values, value)) values.push_back(value);
  }
  return values;
}

std::vector<NodeId> nodes_with(World& world, std::vector<NodeId> nodes,
                               std::string Machine::*property, const std::string& value) {
  std::erase_if(nodes, [&](NodeId id) { return world.kernel().machine(id).*property != value; });
  return nodes;
}

// Returns those of `nodes` that are in the group, zone and rack of `target`.
std::vector<NodeId> nodes_in_scope(World& world, std::vector<NodeId> nodes, const Target& target,
                                   const std::string& decision) {
  for (const auto& [filter, property] : {std::pair{&Target::group, &Machine::group},
                                         {&Target::zone, &Machine::zone},
                                         {&Target::rack, &Machine::rack}}) {
    std::string value = target.*filter;
    if (value.empty()) continue;
    if (value == kAnyDomain && filter != &Target::group) {
      std::vector<std::string> names = values_of(world, nodes, property);
      std::erase(names, "");
      if (names.empty()) return {};
      value = names[world.decisions().choice(Name::parse(decision), names, decision)];
    }
    nodes = nodes_with(world, nodes, property, value);
  }
  return nodes;
}

}  // namespace

NodeId FaultContext::choose(const std::vector<NodeId>& from, const std::string& decision) const {
  std::vector<std::string> names;
  names.reserve(from.size());
  for (const NodeId node : from) names.push_back(world_.node(node).name());
  return from[world_.decisions().choice(Name::parse(decision), names, decision)];
}

std::vector<NodeId> FaultContext::resolve(const Target& target, const std::string& fault) const {
  if (!target.group.empty() || !target.zone.empty() || !target.rack.empty()) {
    FaultContext members = *this;
    members.nodes_ = nodes_in_scope(world_, nodes_, target, fault + "/target");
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
      std::vector<NodeId> chosen;
      for (const std::string& group : values_of(world_, nodes_, &Machine::group)) {
        std::vector<NodeId> left = nodes_with(world_, nodes_, &Machine::group, group);
        for (std::size_t count = (left.size() - 1) / 2; count > 0; --count) {
          const std::string number = std::to_string(chosen.size() + 1);
          chosen.push_back(choose(left, fault + "/target/" + number));
          std::erase(left, chosen.back());
        }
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
  for (NodeId node{0}; node.value < world_.node_count(); ++node.value) {
    const bool is_peer =
        std::ranges::contains(nodes_, node) || !world_.kernel().machine(node).group.empty();
    if (is_peer && !std::ranges::contains(nodes, node)) rest.push_back(node);
  }
  return rest;
}

std::string FaultContext::text(const std::vector<NodeId>& nodes) const {
  std::string names;
  for (const NodeId node : nodes) names += (names.empty() ? "" : " ") + world_.node(node).name();
  if (nodes.size() == 1) return names;
  names = "{" + names + "}";
  if (nodes.empty()) return names;
  // Name the zone or rack if the nodes are exactly its members.
  for (const auto& [label, property] :
       {std::pair{"zone ", &Machine::zone}, {"rack ", &Machine::rack}}) {
    const std::string& domain = world_.kernel().machine(nodes.front()).*property;
    if (!domain.empty() && nodes_with(world_, nodes_, property, domain) == nodes) {
      return label + domain + ' ' + names;
    }
  }
  return names;
}

}  // namespace ordeal::sim
