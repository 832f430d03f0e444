#pragma once
// Prints a scenario as canonical YAML. All defaults are filled in and each value has a single
// spelling, so equal scenarios produce equal text.

#include <string>
#include <string_view>

#include "sim/faults/plan.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the canonical YAML for `scenario`. Loading it with the same protocols yields a scenario
/// that prints identically.
std::string resolved_text(const Scenario& scenario);

/// Returns `text` as a double-quoted YAML string, with special characters escaped.
std::string yaml_quoted(std::string_view text);

/// Formats one item of `faults:`, e.g. "{id: 2, at: 13s, crash: n5, disk: random, for: 2s}".
/// Randomly generated faults are printed in the same form as explicit ones.
std::string fault_text(const sim::PlannedFault& planned);
/// Like fault_text(), without the braces and the id.
std::string fault_keys_text(const sim::PlannedFault& planned);

}  // namespace ordeal::tools
