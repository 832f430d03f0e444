#include "sim/faults/each_fault.hpp"

#include <memory>

#include "sim/faults/crash.hpp"
#include "sim/faults/isolate.hpp"
#include "sim/faults/pause.hpp"

namespace ordeal::sim {
namespace {

std::shared_ptr<const Fault> make_one(const std::string& kind, const std::string& node) {
  const Target target = Target::of_node(node);
  if (kind == "crash") return std::make_shared<Crash>(target);
  if (kind == "pause") return std::make_shared<Pause>(target, ClocksInPause::run);
  require(kind == "isolate", "each fault must target one node");
  return std::make_shared<Isolate>(target);
}

// Returns the fault with zero-based `index`. The hit count varies fastest, then the failpoint, the
// node and the kind.
PlannedFault fault_of(const EachFault& each, std::uint64_t index, const std::string& id) {
  const auto take = [&index](std::uint64_t count) {
    const std::uint64_t digit = index % count;
    index /= count;
    return digit;
  };
  PlannedFault planned;
  planned.id = id;
  const std::uint64_t time = 1 + take(each.times);
  planned.moment =
      Moment{Moment::Kind::failpoint, each.failpoints[take(each.failpoints.size())], "", time};
  const std::string& node = each.nodes[take(each.nodes.size())];
  planned.fault = make_one(each.kinds[take(each.kinds.size())], node);
  planned.lasts = each.lasts;
  return planned;
}

}  // namespace

const std::vector<std::string>& each_fault_kinds() {
  static const std::vector<std::string> kinds = {"crash", "pause", "isolate"};
  return kinds;
}

std::vector<PlannedFault> combination(const EachFault& each, std::uint64_t number) {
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
