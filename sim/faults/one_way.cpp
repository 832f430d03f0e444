#include "sim/faults/active_rules.hpp"
#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {

FaultPointer one_way_fault(std::vector<std::string> from, std::vector<std::string> to) {
  const auto prepare = [=](const FaultContext& context, const std::string& name) {
    const std::vector<NodeId> senders = context.find(from);
    const std::vector<NodeId> receivers = context.find(to);
    return prepare_cuts("one-way cut " + context.text(senders) + " > " + context.text(receivers),
                        name, {LinkSet::one_way(senders, receivers)});
  };
  return make_fault({{"one_way", "{from: " + names_text(from) + ", to: " + names_text(to) + "}"}},
                    prepare, retarget_with(&one_way_fault, from, to));
}

FaultSpec one_way_spec() {
  return {
      .kind = "one_way",
      .about = "drops messages in one direction only",
      .example = "one_way: {from: [n1], to: [n2, n3]}, for: 8s",
      .duration_alias = "heal_after",
      .heal_verb = "healed",
      .value_type = ParameterType::from_to,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        const NodeGroups& sides = arguments.value<NodeGroups>();
        return one_way_fault(sides[0], sides[1]);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        if (!draw.require_nodes(2)) return nullptr;
        const bool is_outgoing = draw.choose("direction", {"out", "in"}) == "out";
        const FaultDraw::Split sides = draw.disconnect(1);
        if (sides.chosen.empty()) return nullptr;
        return is_outgoing ? one_way_fault(sides.chosen, sides.rest)
                           : one_way_fault(sides.rest, sides.chosen);
      },
      .gray_failure = GrayFailure::partial_cut,
      .substitute = Substitute::isolate,
  };
}

}  // namespace ordeal::sim
