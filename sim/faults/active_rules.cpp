#include "sim/faults/active_rules.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::sim {
namespace {

ActiveFault install_rules(Network& network, const std::vector<LinkRule>& rules) {
  std::vector<std::uint32_t> handles;
  for (const LinkRule& rule : rules) handles.push_back(network.add_rule(rule));
  const auto heal = [=, &network] {
    for (const std::uint32_t handle : handles) network.remove_rule(handle);
  };
  const auto has_acted = [=, &network] {
    return std::ranges::any_of(
        handles, [&](std::uint32_t handle) { return network.rule_has_acted(handle); });
  };
  return {heal, has_acted};
}

}  // namespace

PreparedFault prepare_rules(std::string text, std::string fault, std::vector<LinkRule> rules,
                            Victims victims) {
  std::ranges::replace(fault, '/', '-');
  for (LinkRule& rule : rules) rule.name = fault;
  return {std::move(text), std::move(victims), [rules = std::move(rules)](World& world) {
            return install_rules(world.network(), rules);
          }};
}

PreparedFault prepare_cuts(std::string text, const std::string& fault, std::vector<LinkSet> links) {
  std::vector<LinkRule> rules(links.size());
  for (std::size_t i = 0; i < rules.size(); ++i) {
    rules[i].links = links[i];
    rules[i].cut = true;
  }
  return prepare_rules(std::move(text), fault, std::move(rules), {{}, std::move(links)});
}

}  // namespace ordeal::sim
