#include "sim/faults/links.hpp"

#include "sim/faults/active_rules.hpp"
#include "sim/faults/fault_text.hpp"

namespace ordeal::sim {

FaultFields LinkFault::fields() const {
  FaultFields fields = own_fields();
  switch (links_.kind) {
    case Links::Kind::all:
      fields.push_back({"links", "all"});
      break;
    case Links::Kind::touching:
      fields.push_back({"touching", target_text(links_.target)});
      break;
    case Links::Kind::one:
      fields.push_back({"link", links_.from + ">" + links_.to});
  }
  return fields;
}

std::unique_ptr<ActiveFault> LinkFault::prepare(FaultContext& context, const std::string& name,
                                                std::string& text) const {
  LinkRule rule;
  Victims affected_nodes;
  rule.name = rule_name(name);
  switch (links_.kind) {
    case Links::Kind::all:
      rule.links = LinkSet::all();
      text = description() + " on all links";
      break;
    case Links::Kind::touching: {
      affected_nodes.nodes = context.resolve(links_.target, name);
      if (affected_nodes.nodes.empty()) {
        text = description() + " around " + target_phrase(links_.target) + ": no matching node";
        return nullptr;
      }
      rule.links = LinkSet::touching(affected_nodes.nodes);
      text = description() + " around " + context.text(affected_nodes.nodes);
      break;
    }
    case Links::Kind::one:
      rule.links = LinkSet::one_way(context.find({links_.from}), context.find({links_.to}));
      affected_nodes.links = {rule.links};
      text = description() + " on " + links_.from + ">" + links_.to;
  }
  apply_to(rule);
  std::vector<LinkRule> rules;
  rules.push_back(std::move(rule));
  return active_rules(std::move(rules), std::move(affected_nodes));
}

Links draw_links(FaultDraw& draw) {
  if (draw.choose("links", {"all", "touching"}) == "all") return Links::all();
  return Links::touching(draw.choose_target());
}

Probability draw_share(FaultDraw& draw) {
  constexpr std::uint32_t kPerMillion[] = {50'000, 200'000, 500'000};
  return Probability::per_million(kPerMillion[draw.choose_index("share", {"5%", "20%", "50%"})]);
}

}  // namespace ordeal::sim
