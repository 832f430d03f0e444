#include "sim/faults/pause.hpp"

#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {
namespace {

class ActivePause final : public ActiveFault {
 public:
  ActivePause(std::vector<NodeId> victims, ClocksInPause clocks, ResumeOrder resume_order)
      : victims_(std::move(victims)), clocks_(clocks), resume_order_(resume_order) {}
  Victims victims() const override { return {victims_, {}}; }
  void begin(FaultContext& context) override {
    for (const NodeId victim : victims_) {
      incarnations_.push_back(context.world().kernel().machine(victim).incarnation);
      context.world().pause(victim, clocks_);
    }
  }
  void end(FaultContext& context) override {
    for (std::size_t i = 0; i < victims_.size(); ++i) {
      // If the node has restarted since, any current pause belongs to another fault.
      const bool same_incarnation =
          context.world().kernel().machine(victims_[i]).incarnation == incarnations_[i];
      if (same_incarnation) context.world().resume(victims_[i], resume_order_);
    }
  }

 private:
  std::vector<NodeId> victims_;
  std::vector<std::uint32_t> incarnations_;
  ClocksInPause clocks_;
  ResumeOrder resume_order_;
};

}  // namespace

std::vector<std::string> resume_order_names() {
  return {"in-order", "timers-first", "messages-first"};
}

FaultFields Pause::fields() const {
  FaultFields fields = {{"pause", target_text(target_)},
                        {"clocks", clocks_ == ClocksInPause::run ? "run" : "freeze"}};
  if (resume_order_ != ResumeOrder::in_order) {
    fields.push_back({"wakes", resume_order_names()[static_cast<std::size_t>(resume_order_)]});
  }
  return fields;
}

std::unique_ptr<ActiveFault> Pause::prepare(FaultContext& context, const std::string& name,
                                            std::string& text) const {
  const std::vector<NodeId> matched = context.resolve(target_, name);
  std::vector<NodeId> victims;
  for (const NodeId node : matched) {
    if (context.world().is_up(node) && !context.world().is_paused(node)) victims.push_back(node);
  }
  if (victims.empty()) {
    text = "pause " + target_phrase(target_) +
           (matched.empty() ? ": no matching node" : ": down or paused already");
    return nullptr;
  }
  text = "pause " + context.text(victims);
  if (clocks_ == ClocksInPause::freeze) text += ", clocks stopped";
  if (resume_order_ == ResumeOrder::timers_first) text += ", then timers first";
  if (resume_order_ == ResumeOrder::messages_first) text += ", then messages first";
  return std::make_unique<ActivePause>(std::move(victims), clocks_, resume_order_);
}

namespace {

// The resume order is drawn only if the clocks keep running, because timers of a frozen clock are
// not overdue. It is also drawn only by generators that use triggers, so that the others keep
// producing the same plans for existing seeds.
FaultPointer draw_pause(FaultDraw& draw) {
  const bool clocks_run = draw.choose("clocks", {"run", "freeze"}) == "run";
  const std::optional<Target> target = draw.take_down_one(Unavailability::stopped);
  if (!target) return nullptr;
  if (!clocks_run) return std::make_shared<Pause>(*target, ClocksInPause::freeze);
  const std::size_t order =
      draw.uses_triggers() ? draw.choose_index("wakes", resume_order_names()) : 0;
  return std::make_shared<Pause>(*target, ClocksInPause::run, static_cast<ResumeOrder>(order));
}

}  // namespace

FaultSpec pause_spec() {
  return {
      .kind = "pause",
      .about = "suspends nodes or clients without notifying them",
      .example = "pause: leader, for: 3s, clocks: run",
      .duration_alias = "resume_after",
      .heal_verb = "resumed",
      .options = {{.key = "clocks",
                   .type = ParameterType::choice,
                   .description = "\"clocks\" of a pause",
                   .choices = {"run", "freeze"}},
                  {.key = "wakes", .type = ParameterType::choice, .choices = resume_order_names()}},
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return std::make_shared<Pause>(arguments.value<Target>(),
                                       arguments.choice<ClocksInPause>("clocks"),
                                       arguments.choice<ResumeOrder>("wakes"));
      },
      .draw = draw_pause,
      .substitute = Substitute::pause,
  };
}

}  // namespace ordeal::sim
