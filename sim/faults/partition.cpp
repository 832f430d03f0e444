#include "sim/faults/partition.hpp"

#include <algorithm>

#include "sim/faults/active_rules.hpp"
#include "sim/faults/fault_text.hpp"
#include "sim/faults/registry.hpp"

namespace ordeal::sim {

FaultFields Partition::fields() const {
  std::string groups = "[";
  for (const auto& group : groups_) groups += (groups.size() > 1 ? ", " : "") + names_text(group);
  return {{"partition", groups + "]"}};
}

std::unique_ptr<ActiveFault> Partition::prepare(FaultContext& context, const std::string& name,
                                                std::string& text) const {
  std::vector<std::vector<NodeId>> groups;
  for (const auto& group : groups_) {
    groups.push_back(context.find(group));
    text += (text.empty() ? "partition " : " | ") + context.text(groups.back());
  }
  std::vector<LinkRule> rules;
  rules.push_back(cut_rule(name, LinkSet::between(groups)));
  return active_rules(std::move(rules));
}

namespace {

// Draws a partition into a minority and the remaining nodes.
FaultPointer draw_split(FaultDraw& draw) {
  if (!draw.require_nodes(2)) return nullptr;
  const std::size_t most = std::max<std::size_t>(1, (draw.nodes().size() - 1) / 2);
  const FaultDraw::Split sides = draw.disconnect(1 + draw.index("size", most));
  if (sides.chosen.empty() || sides.rest.empty()) return nullptr;
  return std::make_shared<Partition>(NodeGroups{sides.chosen, sides.rest});
}

// In a generator, `partition` stands for cuts of every shape, and `split` for two groups only.
FaultPointer draw_any_cut(FaultDraw& draw) {
  const std::vector<std::string> shapes = {"partition", "isolate", "one_way", "ring"};
  const std::size_t shape = draw.choose_index("shape", shapes);
  return shape == 0 ? draw_split(draw) : find_fault(shapes[shape])->draw(draw);
}

}  // namespace

FaultSpec partition_spec() {
  return {
      .kind = "partition",
      .about = "splits the network into groups",
      .example = "partition: [[n1, n2], [n3, n4, n5]], for: 8s",
      .duration_alias = "heal_after",
      .heal_verb = "healed",
      .value_type = ParameterType::groups,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<Partition>(arguments.value<NodeGroups>());
      },
      .draw = draw_any_cut,
      .alias = "split",
      .draw_alias = draw_split,
  };
}

}  // namespace ordeal::sim
