#include "sim/faults/slow_node.hpp"

#include <algorithm>

#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {
namespace {

class ActiveSlowNode final : public ActiveFault {
 public:
  ActiveSlowNode(std::vector<NodeId> victims, Distribution processing_time, std::string name)
      : victims_(std::move(victims)), processing_time_(processing_time), name_(std::move(name)) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& context) override {
    Kernel& kernel = context.world().kernel();
    for (const NodeId node : victims_) {
      kernel.slow_down(node, processing_time_, name_ + "/" + kernel.name_of(node));
    }
  }
  bool has_acted(const FaultContext& context) const override {
    return std::ranges::any_of(victims_, [&](NodeId node) {
      return context.world().kernel().machine(node).slowness->turns > 0;
    });
  }
  void end(FaultContext& context) override {
    for (const NodeId node : victims_) context.world().kernel().speed_up(node);
  }

 private:
  std::vector<NodeId> victims_;
  Distribution processing_time_;
  std::string name_;
};

}  // namespace

FaultFields SlowNode::fields() const {
  return {{"slow_node", target_text(target_)}, {"by", distribution_text(processing_time_)}};
}

std::unique_ptr<ActiveFault> SlowNode::prepare(FaultContext& context, const std::string& name,
                                               std::string& text) const {
  std::vector<NodeId> victims = context.resolve(target_, name);
  text = "slow down " + target_phrase(target_) +
         (victims.empty() ? ": no matching node" : ": slow already");
  std::erase_if(victims, [&](NodeId node) {
    return context.world().kernel().machine(node).slowness != nullptr;
  });
  if (victims.empty()) return nullptr;
  text = "slow down " + context.text(victims) + " by " + distribution_text(processing_time_) +
         " an event";
  return std::make_unique<ActiveSlowNode>(std::move(victims), processing_time_, name);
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
        return std::make_shared<SlowNode>(arguments.value<Target>(),
                                          arguments.option<Distribution>("by").value());
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Target target = draw.choose_target();
        const Duration most =
            draw.duration("by", std::chrono::microseconds(100), std::chrono::milliseconds(10));
        return std::make_shared<SlowNode>(target, Distribution::uniform({}, most));
      },
      .is_drawn_by_default = false,
      .idle_reason = IdleReason::no_event,
      .gray_failure = GrayFailure::degradation,
  };
}

}  // namespace ordeal::sim
