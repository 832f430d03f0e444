#include "sim/faults/active_rules.hpp"
#include "sim/faults/fault_text.hpp"
#include "sim/faults/kinds.hpp"
#include "sim/faults/retarget.hpp"

namespace ordeal::sim {

FaultPointer isolate_fault(Target target) {
  const auto prepare = [=](const FaultContext& context, const std::string& name) -> PreparedFault {
    const std::vector<NodeId> victims = context.resolve(target, name);
    if (victims.empty()) return {"isolate " + target_phrase(target) + ": no matching node"};
    LinkSet links = LinkSet::between({victims, context.others(victims)});
    // The nodes of a zone or rack lose their uplink, but still reach each other.
    links.affected[1][1] = target.zone.empty() && target.rack.empty();
    return prepare_cuts("isolate " + context.text(victims), name, {links});
  };
  return make_fault({{"isolate", target_text(target)}}, prepare,
                    retarget_with(&isolate_fault, target));
}

FaultSpec isolate_spec() {
  return {
      .kind = "isolate",
      .about =
          "cuts nodes off from all other nodes, but not from clients; cuts a client off from "
          "all nodes",
      .example = "isolate: leader, for: 8s",
      .duration_alias = "heal_after",
      .heal_verb = "healed",
      .make = [](const FaultArguments& arguments) -> FaultPointer {
        return isolate_fault(arguments.value<Target>());
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        if (!draw.require_peer()) return nullptr;
        const std::optional<Target> target = draw.take_down_one(Unavailability::disconnected);
        return target ? isolate_fault(*target) : nullptr;
      },
      .substitute = Substitute::isolate,
  };
}

}  // namespace ordeal::sim
