#include "sim/faults/ring.hpp"

#include <algorithm>

#include "sim/faults/active_rules.hpp"
#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {

FaultFields Ring::fields() const { return {{"ring", names_text(order_)}}; }

std::unique_ptr<ActiveFault> Ring::prepare(FaultContext& context, const std::string& name,
                                           std::string& text) const {
  std::vector<NodeId> ring;
  text = "ring";
  for (const std::string& node : order_) {
    const std::vector<NodeId> found = context.find({node});
    ring.insert(ring.end(), found.begin(), found.end());
    text += (ring.size() == 1 ? " " : "-") + node;
  }
  // A majority is the node itself plus count / 2 others. Half of those, rounded up, are on each
  // side.
  const std::size_t count = ring.size();
  const std::size_t reach = (count / 2 + 1) / 2;
  std::vector<LinkRule> rules;
  for (std::size_t i = 0; i < count; ++i) {
    std::vector<NodeId> lost;
    for (std::size_t j = i + 1; j < count; ++j) {
      const std::size_t distance = std::min(j - i, count - (j - i));
      const bool all_are_near = 2 * reach + 1 >= count;
      if (all_are_near ? i == 0 && j == count - 1 : distance > reach) lost.push_back(ring[j]);
    }
    if (!lost.empty()) rules.push_back(cut_rule(name, LinkSet::between({{ring[i]}, lost})));
  }
  return active_rules(std::move(rules));
}

FaultSpec ring_spec() {
  return {
      .kind = "ring",
      .about = "each node sees a different majority",
      .example = "ring: [n1, n2, n3, n4, n5], for: 8s",
      .duration_alias = "heal_after",
      .heal_verb = "healed",
      .value_type = ParameterType::ring,
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<Ring>(arguments.value<NodeGroups>().front());
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        if (!draw.require_nodes(3)) return nullptr;
        std::vector<std::string> left = draw.nodes();
        std::vector<std::string> order;
        while (!left.empty()) {
          order.push_back(draw.choose("ring/" + std::to_string(order.size() + 1), left));
          std::erase(left, order.back());
        }
        return std::make_shared<Ring>(std::move(order));
      },
      .gray_failure = GrayFailure::partial_cut,
  };
}

}  // namespace ordeal::sim
