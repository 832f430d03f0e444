#include "sim/faults/pause.hpp"

#include "sim/faults/words.hpp"

namespace ordeal::sim {
namespace {

class ActivePause final : public ActiveFault {
 public:
  ActivePause(std::vector<NodeId> victims, ClocksInPause clocks, ResumeOrder waking)
      : victims_(std::move(victims)), clocks_(clocks), waking_(waking) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& stage) override {
    for (const NodeId victim : victims_) {
      incarnations_.push_back(stage.world().kernel().machine(victim).incarnation);
      stage.world().pause(victim, clocks_);
    }
  }
  void end(FaultContext& stage) override {
    for (std::size_t i = 0; i < victims_.size(); ++i) {
      // If the node has restarted since, any current pause belongs to another fault.
      const bool same_incarnation =
          stage.world().kernel().machine(victims_[i]).incarnation == incarnations_[i];
      if (same_incarnation) stage.world().resume(victims_[i], waking_);
    }
  }

 private:
  std::vector<NodeId> victims_;
  std::vector<std::uint32_t> incarnations_;
  ClocksInPause clocks_;
  ResumeOrder waking_;
};

}  // namespace

std::vector<std::string> waking_words() { return {"in-order", "timers-first", "messages-first"}; }

FaultFields Pause::words() const {
  FaultFields words = {{"pause", target_text(target_)},
                       {"clocks", clocks_ == ClocksInPause::run ? "run" : "freeze"}};
  if (waking_ != ResumeOrder::in_order) {
    words.push_back({"wakes", waking_words()[static_cast<std::size_t>(waking_)]});
  }
  return words;
}

std::unique_ptr<ActiveFault> Pause::aim(FaultContext& stage, const std::string& name,
                                        std::string& text) const {
  const std::vector<NodeId> meant = stage.resolve(target_, name);
  std::vector<NodeId> victims;
  for (const NodeId node : meant) {
    if (stage.world().is_up(node) && !stage.world().is_paused(node)) victims.push_back(node);
  }
  if (victims.empty()) {
    text = "pause " + target_phrase(target_) +
           (meant.empty() ? ": nobody fits" : ": down or paused already");
    return nullptr;
  }
  text = "pause " + stage.text(victims);
  if (clocks_ == ClocksInPause::freeze) text += ", clocks stopped";
  if (waking_ == ResumeOrder::timers_first) text += ", then timers first";
  if (waking_ == ResumeOrder::messages_first) text += ", then messages first";
  return std::make_unique<ActivePause>(std::move(victims), clocks_, waking_);
}

}  // namespace ordeal::sim
