#include <algorithm>

#include "sim/faults/active_rules.hpp"
#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

// Returns the links between the nodes that are not near each other on the ring.
std::vector<LinkSet> links_across(const std::vector<NodeId>& ring) {
  // A majority is the node itself plus count / 2 others. Half of those, rounded up, are on each
  // side.
  const std::size_t count = ring.size();
  const std::size_t reach = (count / 2 + 1) / 2;
  std::vector<LinkSet> links;
  for (std::size_t i = 0; i < count; ++i) {
    std::vector<NodeId> lost;
    for (std::size_t j = i + 1; j < count; ++j) {
      const std::size_t distance = std::min(j - i, count - (j - i));
      const bool all_are_near = 2 * reach + 1 >= count;
      if (all_are_near ? i == 0 && j == count - 1 : distance > reach) lost.push_back(ring[j]);
    }
    if (!lost.empty()) links.push_back(LinkSet::between({{ring[i]}, lost}));
  }
  return links;
}

}  // namespace

FaultPointer ring_fault(std::vector<std::string> order) {
  const auto prepare = [=](const FaultContext& context, const std::string& name) {
    std::vector<NodeId> ring;
    std::string text = "ring";
    for (const std::string& node : order) {
      const std::vector<NodeId> found = context.find({node});
      ring.insert(ring.end(), found.begin(), found.end());
      text += (ring.size() == 1 ? " " : "-") + node;
    }
    return prepare_cuts(text, name, links_across(ring));
  };
  return make_fault({{"ring", names_text(order)}}, prepare, retarget_with(&ring_fault, order));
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
        return ring_fault(arguments.value<NodeGroups>().front());
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        if (!draw.require_nodes(3)) return nullptr;
        std::vector<std::string> left = draw.nodes();
        std::vector<std::string> order;
        while (!left.empty()) {
          order.push_back(draw.choose("ring/" + std::to_string(order.size() + 1), left));
          std::erase(left, order.back());
        }
        return ring_fault(std::move(order));
      },
      .gray_failure = GrayFailure::partial_cut,
      .substitute = Substitute::isolate,
  };
}

}  // namespace ordeal::sim
