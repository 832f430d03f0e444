#include <algorithm>

#include "sim/faults/active_rules.hpp"
#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/registry.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {

FaultPointer partition_fault(NodeGroups groups) {
  const auto prepare = [=](const FaultContext& context, const std::string& name) {
    std::vector<std::vector<NodeId>> sides;
    std::string text;
    for (const auto& group : groups) {
      sides.push_back(context.find(group));
      text += (text.empty() ? "partition " : " | ") + context.text(sides.back());
    }
    return prepare_cuts(text, name, {LinkSet::between(sides)});
  };
  std::vector<std::string> lists;
  for (const auto& group : groups) lists.push_back(names_text(group));
  return make_fault({{"partition", names_text(lists)}}, prepare,
                    retarget_with(&partition_fault, groups));
}

namespace {

// Draws a partition into a minority and the remaining nodes.
FaultPointer draw_split(FaultDraw& draw) {
  if (!draw.require_nodes(2)) return nullptr;
  const std::size_t most = std::max<std::size_t>(1, (draw.nodes().size() - 1) / 2);
  const FaultDraw::Split sides = draw.disconnect(1 + draw.index("size", most));
  if (sides.chosen.empty() || sides.rest.empty()) return nullptr;
  return partition_fault(NodeGroups{sides.chosen, sides.rest});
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
        return partition_fault(arguments.value<NodeGroups>());
      },
      .draw = draw_any_cut,
      .alias = "split",
      .draw_alias = draw_split,
      .substitute = Substitute::isolate,
  };
}

}  // namespace ordeal::sim
