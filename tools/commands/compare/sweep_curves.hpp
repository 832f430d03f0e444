#pragma once
// Renders the result of `sim compare --vary` as a page.

#include <string>

#include "tools/commands/compare/parameter_sweep.hpp"

namespace ordeal::tools {

/// Returns an HTML document with the table, the share of passing runs, and a curve with its
/// confidence band for each main metric. REQUIRES: `sweep` has at least two rows.
std::string parameter_sweep_html(const ParameterSweep& sweep);

}  // namespace ordeal::tools
