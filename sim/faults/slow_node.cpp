#include "sim/faults/slow_node.hpp"

#include <algorithm>

#include "sim/faults/words.hpp"

namespace ordeal::sim {
namespace {

class ActiveSlowNode final : public ActiveFault {
 public:
  ActiveSlowNode(std::vector<NodeId> victims, Distribution each, std::string name)
      : victims_(std::move(victims)), each_(each), name_(std::move(name)) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& stage) override {
    Kernel& kernel = stage.world().kernel();
    for (const NodeId node : victims_) {
      kernel.slow_down(node, each_, name_ + "/" + kernel.name_of(node));
    }
  }
  bool has_acted(const FaultContext& stage) const override {
    return std::ranges::any_of(victims_, [&](NodeId node) {
      return stage.world().kernel().machine(node).slowness->turns > 0;
    });
  }
  void end(FaultContext& stage) override {
    for (const NodeId node : victims_) stage.world().kernel().speed_up(node);
  }

 private:
  std::vector<NodeId> victims_;
  Distribution each_;
  std::string name_;
};

}  // namespace

FaultFields SlowNode::words() const {
  return {{"slow_node", target_text(target_)}, {"by", distribution_text(each_)}};
}

std::unique_ptr<ActiveFault> SlowNode::aim(FaultContext& stage, const std::string& name,
                                           std::string& text) const {
  std::vector<NodeId> victims = stage.resolve(target_, name);
  text = "slow down " + target_phrase(target_) +
         (victims.empty() ? ": nobody fits" : ": slow already");
  std::erase_if(victims, [&](NodeId node) {
    return stage.world().kernel().machine(node).slowness != nullptr;
  });
  if (victims.empty()) return nullptr;
  text = "slow down " + stage.text(victims) + " by " + distribution_text(each_) + " an event";
  return std::make_unique<ActiveSlowNode>(std::move(victims), each_, name);
}

}  // namespace ordeal::sim
