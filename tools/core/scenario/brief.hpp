#pragma once
// Prints a scenario in a short form for human readers, omitting default values.

#include <string>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the resolved YAML without the sections and lines that the loader fills in by default.
/// Loading the result yields the same scenario. A regression keeps the settings of
/// `guards.names.values`. REQUIRES: `scenario` uses the protocol `spec`.
std::string brief_text(const Scenario& scenario, const protocols::ProtocolSpec& spec);

}  // namespace ordeal::tools
