#include "sim/faults/one_way.hpp"

#include "sim/faults/active_rules.hpp"
#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {

FaultFields OneWay::fields() const {
  return {{"one_way", "{from: " + names_text(from_) + ", to: " + names_text(to_) + "}"}};
}

std::unique_ptr<ActiveFault> OneWay::prepare(FaultContext& context, const std::string& name,
                                             std::string& text) const {
  const std::vector<NodeId> from = context.find(from_);
  const std::vector<NodeId> to = context.find(to_);
  text = "one-way cut " + context.text(from) + " > " + context.text(to);
  std::vector<LinkRule> rules;
  rules.push_back(cut_rule(name, LinkSet::one_way(from, to)));
  return active_rules(std::move(rules));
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
        return std::make_shared<OneWay>(sides[0], sides[1]);
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        if (!draw.require_nodes(2)) return nullptr;
        const bool is_outgoing = draw.choose("direction", {"out", "in"}) == "out";
        const FaultDraw::Split sides = draw.disconnect(1);
        if (sides.chosen.empty()) return nullptr;
        return is_outgoing ? std::make_shared<OneWay>(sides.chosen, sides.rest)
                           : std::make_shared<OneWay>(sides.rest, sides.chosen);
      },
      .gray_failure = GrayFailure::partial_cut,
  };
}

}  // namespace ordeal::sim
