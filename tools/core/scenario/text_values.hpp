#pragma once
// Validates a scenario's use of text values: strings, booleans and lists in place of integers. A
// client that does not know about them would see a 0, so every layer must declare its support.

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

struct ParseContext;

/// Returns true if the workload or a step of `scenario` passes a value that is not an integer.
bool has_text_values(const Scenario& scenario);

/// Reports an error for each text value that the protocol or the workload does not accept.
/// REQUIRES: the nodes, the workload and the steps have been parsed.
void check_text_values(ParseContext& context);

}  // namespace ordeal::tools
