#include "sim/faults/isolate.hpp"

#include "sim/faults/active_rules.hpp"
#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {

FaultFields Isolate::fields() const { return {{"isolate", target_text(target_)}}; }

std::unique_ptr<ActiveFault> Isolate::prepare(FaultContext& context, const std::string& name,
                                              std::string& text) const {
  const std::vector<NodeId> victims = context.resolve(target_, name);
  if (victims.empty()) {
    text = "isolate " + target_phrase(target_) + ": no matching node";
    return nullptr;
  }
  LinkSet links = LinkSet::between({victims, context.others(victims)});
  // The nodes of a zone or rack lose their uplink, but still reach each other.
  links.affected[1][1] = target_.zone.empty() && target_.rack.empty();
  text = "isolate " + context.text(victims);
  std::vector<LinkRule> rules;
  rules.push_back(cut_rule(name, std::move(links)));
  return active_rules(std::move(rules));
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
        return std::make_shared<Isolate>(arguments.value<Target>());
      },
      .draw = [](FaultDraw& draw) -> FaultPointer {
        if (!draw.require_nodes(2)) return nullptr;
        const std::optional<Target> target = draw.take_down_one(Unavailability::disconnected);
        return target ? std::make_shared<Isolate>(*target) : nullptr;
      },
  };
}

}  // namespace ordeal::sim
