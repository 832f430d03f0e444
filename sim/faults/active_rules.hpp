#pragma once
// Provides the ActiveFault implementation shared by network faults: a set of link rules that apply
// until the fault is healed. Faults that cut links and faults that degrade them differ only in
// their rules.

#include <memory>
#include <string>
#include <vector>

#include "sim/faults/fault.hpp"
#include "sim/net/link_rule.hpp"

namespace ordeal::sim {

/// Returns an ActiveFault that installs `rules` in begin() and removes exactly those rules in
/// end().
std::unique_ptr<ActiveFault> active_rules(std::vector<LinkRule> rules, Victims victims);

/// Like the overload above, with the links of `rules` as the victims.
std::unique_ptr<ActiveFault> active_rules(std::vector<LinkRule> rules);

/// Returns a rule that cuts `links`, named after `fault`.
LinkRule cut_rule(const std::string& fault, LinkSet links);

/// Converts a fault name to a single component of a decision name, e.g. "faults/2" to "faults-2".
/// The fault's per-message decisions are named with this component.
std::string rule_name(const std::string& fault);

}  // namespace ordeal::sim
