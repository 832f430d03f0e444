#include "sim/faults/active_rules.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::sim {
namespace {

class ActiveRules final : public ActiveFault {
 public:
  ActiveRules(std::vector<LinkRule> rules, Victims victims)
      : rules_(std::move(rules)), victims_(std::move(victims)) {}
  Victims victims() const override { return victims_; }
  void begin(FaultContext& context) override {
    for (LinkRule& rule : rules_) {
      handles_.push_back(context.world().network().add_rule(std::move(rule)));
    }
  }
  bool has_acted(const FaultContext& context) const override {
    return std::ranges::any_of(handles_, [&](std::uint32_t handle) {
      return context.world().network().rule_has_acted(handle);
    });
  }
  void end(FaultContext& context) override {
    for (const std::uint32_t handle : handles_) context.world().network().remove_rule(handle);
  }

 private:
  std::vector<LinkRule> rules_;
  Victims victims_;
  std::vector<std::uint32_t> handles_;
};

}  // namespace

std::unique_ptr<ActiveFault> active_rules(std::vector<LinkRule> rules, Victims victims) {
  return std::make_unique<ActiveRules>(std::move(rules), std::move(victims));
}

std::unique_ptr<ActiveFault> active_rules(std::vector<LinkRule> rules) {
  Victims victims;
  for (const LinkRule& rule : rules) victims.links.push_back(rule.links);
  return active_rules(std::move(rules), std::move(victims));
}

LinkRule cut_rule(const std::string& fault, LinkSet links) {
  LinkRule rule;
  rule.name = rule_name(fault);
  rule.links = std::move(links);
  rule.cut = true;
  return rule;
}

std::string rule_name(const std::string& fault) {
  std::string name = fault;
  std::replace(name.begin(), name.end(), '/', '-');
  return name;
}

}  // namespace ordeal::sim
