#include <algorithm>

#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

ActiveFault slow_down_nodes(Kernel& kernel, const std::vector<NodeId>& victims,
                            const Distribution& processing_time, const std::string& name) {
  for (const NodeId node : victims) {
    kernel.slow_down(node, processing_time, name + "/" + kernel.name_of(node));
  }
  const auto heal = [=, &kernel] {
    for (const NodeId node : victims) kernel.speed_up(node);
  };
  const auto has_acted = [=, &kernel] {
    return std::ranges::any_of(
        victims, [&](NodeId node) { return kernel.machine(node).slowness->turns > 0; });
  };
  return {heal, has_acted};
}

}  // namespace

FaultPointer slow_node_fault(Target target, Distribution processing_time) {
  const std::string by = distribution_text(processing_time);
  const auto prepare = [=](const FaultContext& context, const std::string& name) -> PreparedFault {
    std::vector<NodeId> victims = context.resolve(target, name);
    if (victims.empty()) return {"slow down " + target_phrase(target) + ": no matching node"};
    std::erase_if(victims, [&](NodeId node) {
      return context.world().kernel().machine(node).slowness != nullptr;
    });
    if (victims.empty()) return {"slow down " + target_phrase(target) + ": slow already"};
    const auto text = [&](const Distribution& shown) {
      return "slow down " + context.text(victims) + " by " + distribution_text(shown) + " an event";
    };
    const auto inject = [=](World& world) {
      return slow_down_nodes(world.kernel(), victims, processing_time, name);
    };
    return {.text = text(processing_time),
            .victims = {victims, {}},
            .inject = inject,
            .rounded_text = text(rounded_for_reports(processing_time))};
  };
  return make_fault({{"slow_node", target_text(target)}, {"by", by}}, prepare,
                    retarget_with(&slow_node_fault, target, processing_time));
}

FaultSpec slow_node_spec() {
  return {
      .kind = "slow_node",
      .about = "adds processing time to each event of a node, so work queues up",
      .example = "slow_node: n1, by: 1ms..5ms, for: 5s",
      .options = {{.key = "by",
                   .type = ParameterType::distribution,
                   .required_as_in = "{slow_node: n1, by: 1ms..5ms}"}},
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return slow_node_fault(arguments.value<Target>(),
                               arguments.option<Distribution>("by").value());
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Target target = draw.choose_target();
        const Duration most =
            draw.duration("by", std::chrono::microseconds(100), std::chrono::milliseconds(10));
        return slow_node_fault(target, Distribution::uniform({}, most));
      },
      .is_drawn_by_default = false,
      .idle_reason = IdleReason::no_event,
      .gray_failure = GrayFailure::degradation,
  };
}

}  // namespace ordeal::sim
