#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"
#include "sim/net/transport.hpp"

namespace ordeal::sim {
namespace {

constexpr Duration kDrawnStaggerMax = std::chrono::milliseconds(100);

// Returns the scenario keywords for ResumeOrder, in enumerator order.
std::vector<std::string> resume_order_names() {
  return {"in-order", "timers-first", "messages-first"};
}

ActiveFault pause_nodes(World& world, const std::vector<NodeId>& victims, ClocksInPause clocks,
                        ResumeOrder resume_order, Duration stagger, const std::string& name) {
  std::vector<std::uint32_t> incarnations;
  for (const NodeId victim : victims) {
    incarnations.push_back(world.kernel().machine(victim).incarnation);
    world.pause(victim, clocks);
  }
  return {.heal = [=, &world] {
    for (std::size_t i = 0; i < victims.size(); ++i) {
      // If the node has restarted since, any current pause belongs to another fault.
      if (world.kernel().machine(victims[i]).incarnation != incarnations[i]) continue;
      Node& node = world.node(victims[i]);
      if (stagger != Duration::zero() && world.is_paused(node.id()))
        node.transport().stagger(stagger, name + '/' + node.name());
      world.resume(victims[i], resume_order);
    }
  }};
}

// The resume order is drawn only if the clocks keep running, because timers of a frozen clock are
// not overdue. It is also drawn only by generators that use triggers, so that the others keep
// producing the same plans for existing seeds.
FaultPointer draw_pause(FaultDraw& draw) {
  const bool clocks_run = draw.choose("clocks", {"run", "freeze"}) == "run";
  const std::optional<Target> target = draw.take_down_one(Unavailability::stopped);
  if (!target) return nullptr;
  if (!clocks_run) return pause_fault(*target, ClocksInPause::freeze);
  const std::size_t order =
      draw.uses_triggers() ? draw.choose_index("wakes", resume_order_names()) : 0;
  Duration stagger{};
  if (draw.specified("stagger")) stagger = draw.duration("stagger", {}, kDrawnStaggerMax);
  return pause_fault(*target, ClocksInPause::run, static_cast<ResumeOrder>(order), stagger);
}

}  // namespace

FaultPointer pause_fault(Target target, ClocksInPause clocks, ResumeOrder resume_order,
                         Duration stagger) {
  FaultFields fields = {{"pause", target_text(target)},
                        {"clocks", clocks == ClocksInPause::run ? "run" : "freeze"}};
  if (resume_order != ResumeOrder::in_order) {
    fields.push_back({"wakes", resume_order_names()[static_cast<std::size_t>(resume_order)]});
  }
  if (stagger != Duration::zero()) fields.push_back({"stagger", duration_text(stagger)});
  const auto prepare = [=](const FaultContext& context, const std::string& name) -> PreparedFault {
    std::vector<NodeId> victims = context.resolve(target, name);
    if (victims.empty()) return {"pause " + target_phrase(target) + ": no matching node"};
    std::erase_if(victims, [&](NodeId id) {
      return !context.world().is_up(id) || context.world().is_paused(id);
    });
    if (victims.empty()) return {"pause " + target_phrase(target) + ": down or paused already"};
    std::string text = "pause " + context.text(victims);
    if (clocks == ClocksInPause::freeze) text += ", clocks stopped";
    if (resume_order == ResumeOrder::timers_first) text += ", then timers first";
    if (resume_order == ResumeOrder::messages_first) text += ", then messages first";
    const auto with_stagger = [&](Duration shown) {
      if (stagger == Duration::zero()) return text;
      return text + ", connections up to " + duration_text(shown) + " later";
    };
    const auto inject = [=](World& world) {
      return pause_nodes(world, victims, clocks, resume_order, stagger, name);
    };
    return {.text = with_stagger(stagger),
            .victims = {victims, {}},
            .inject = inject,
            .rounded_text = with_stagger(rounded_for_reports(stagger))};
  };
  return make_fault(fields, prepare,
                    retarget_with(&pause_fault, target, clocks, resume_order, stagger));
}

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
                  {.key = "wakes", .type = ParameterType::choice, .choices = resume_order_names()},
                  {.key = "stagger", .type = ParameterType::duration}},
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return pause_fault(arguments.value<Target>(), arguments.choice<ClocksInPause>("clocks"),
                           arguments.choice<ResumeOrder>("wakes"),
                           arguments.option<Duration>("stagger").value_or(Duration()));
      },
      .draw = draw_pause,
      .substitute = Substitute::pause,
  };
}

}  // namespace ordeal::sim
