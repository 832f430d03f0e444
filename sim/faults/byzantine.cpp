#include "sim/faults/byzantine.hpp"

#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {
namespace {

ActiveFault turn_byzantine(World& world, const std::vector<NodeId>& victims,
                           ByzantineBehavior behavior) {
  const auto announce = [=, &world](bool is_active) {
    for (const NodeId id : victims) world.node(id).emit(ByzantineChanged{behavior, is_active});
  };
  announce(true);
  const auto has_acted = std::make_shared<bool>(false);
  world.watch<Misbehaved>([=](const Misbehaved&, Node& node) {
    if (std::ranges::contains(victims, node.id())) *has_acted = true;
  });
  return {[=] { announce(false); }, [=] { return *has_acted; }};
}

// Clients never match `target`.
FaultPointer byzantine_fault(const Target& target, ByzantineBehavior behavior) {
  const std::string behavior_name = boost::describe::enum_to_string(behavior, "");
  const auto prepare = [=](const FaultContext& context, const std::string& name) -> PreparedFault {
    std::vector<NodeId> victims = context.resolve(target, name);
    std::erase_if(victims, [&](NodeId id) { return !std::ranges::contains(context.nodes(), id); });
    if (victims.empty()) return {"make " + target_phrase(target) + " Byzantine: no matching node"};
    return {"make " + context.text(victims) + " Byzantine (" + behavior_name + ")",
            {victims, {}},
            [=](World& world) { return turn_byzantine(world, victims, behavior); }};
  };
  return make_fault(
      {{std::string(kByzantineKind), target_text(target)}, {"behavior", behavior_name}}, prepare,
      retarget_with(&byzantine_fault, target, behavior));
}

}  // namespace

FaultSpec byzantine_spec() {
  static const std::vector<std::string> behaviors = {"equivocate", "lie", "forge", "silent"};
  return {
      .kind = kByzantineKind,
      .about = "makes a node equivocate, lie, forge or stay silent, if its protocol models that",
      .example = "byzantine: n1, behavior: equivocate, for: 5s",
      .options = {{.key = "behavior",
                   .type = ParameterType::choice,
                   .choices = behaviors,
                   .required_as_in = "{byzantine: n1, behavior: equivocate}"}},
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return byzantine_fault(arguments.value<Target>(),
                               arguments.choice<ByzantineBehavior>("behavior"));
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        const Target target = draw.choose_target();
        const auto behavior = ByzantineBehavior(draw.choose_index("behavior", behaviors));
        // A fuzzer can afford only a few of these faults per run, so it lets most of them last.
        if (draw.index("permanent", 4) != 0) draw.mark_permanent();
        return byzantine_fault(target, behavior);
      },
      .is_drawn_by_default = false,
      .idle_reason = IdleReason::no_misbehavior,
  };
}

}  // namespace ordeal::sim
