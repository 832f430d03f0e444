#include "sim/faults/enumeration.hpp"

#include <memory>

#include "sim/faults/registry.hpp"

namespace ordeal::sim {
namespace {

// Returns a fault of `kind` on `node`, with default options.
FaultPointer make_single_fault(const std::string& kind, const std::string& node) {
  const FaultSpec* spec = find_fault(kind);
  require(spec != nullptr && spec->value_type == ParameterType::target,
          "each fault must target one node");
  return spec->make({.own_value = Target::of_node(node)});
}

// Returns the fault with zero-based `index`. The hit count varies fastest, then the failpoint, the
// node and the kind.
PlannedFault fault_of(const FaultEnumeration& each, std::uint64_t index, const std::string& id) {
  const auto take = [&index](std::uint64_t count) {
    const std::uint64_t digit = index % count;
    index /= count;
    return digit;
  };
  PlannedFault planned;
  planned.id = id;
  const std::uint64_t time = 1 + take(each.times);
  planned.trigger =
      Trigger{Trigger::Kind::failpoint, each.failpoints[take(each.failpoints.size())], "", time};
  const std::string& node = each.nodes[take(each.nodes.size())];
  planned.fault = make_single_fault(each.kinds[take(each.kinds.size())], node);
  planned.lasts = each.lasts;
  return planned;
}

}  // namespace

const std::vector<std::string>& each_fault_kinds() {
  static const std::vector<std::string> kinds = {"crash", "pause", "isolate"};
  return kinds;
}

std::vector<PlannedFault> combination(const FaultEnumeration& each, std::uint64_t number) {
  const std::uint64_t faults = each.faults();
  if (number == 0 || number > each.combinations()) return {};
  if (number <= faults) return {fault_of(each, number - 1, each.id + "/1")};
  // Pairs are numbered in triangular order: (0, 1), (0, 2), (1, 2), (0, 3), and so on.
  std::uint64_t pair = number - faults - 1;
  std::uint64_t later = 1;
  while (pair >= later) pair -= later++;
  return {fault_of(each, pair, each.id + "/1"), fault_of(each, later, each.id + "/2")};
}

}  // namespace ordeal::sim
