// Implements the network faults as sets of link rules that apply until the fault is healed. Faults
// that cut links and faults that degrade them differ only in their rules.

#pragma once

#include <string>
#include <vector>

#include "sim/faults/fault.hpp"
#include "sim/net/link_rule.hpp"

namespace ordeal::sim {

/// Returns a fault that installs `rules`, and removes exactly those rules when it is healed. The
/// rules are named after `fault`, e.g. "faults-2" for "faults/2", and so are their decisions.
PreparedFault prepare_rules(std::string text, std::string fault, std::vector<LinkRule> rules,
                            Victims victims);

/// Returns a fault that cuts `links`, which are its victims.
PreparedFault prepare_cuts(std::string text, const std::string& fault, std::vector<LinkSet> links);

}  // namespace ordeal::sim
