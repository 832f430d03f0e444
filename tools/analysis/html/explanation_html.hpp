#pragma once
// Renders an explanation as the first screen of a run's report. It needs no JavaScript.

#include <string>

#include "tools/analysis/html/explanation.hpp"

namespace ordeal::tools {

/// Returns the sequence diagram, with the steps and either the cycle or the nodes' state beside it.
/// A link below the diagram contains it as an SVG file, and saves it under the name `file`.
std::string explanation_html(const Explanation& explanation, const std::string& file);

/// Returns the HTML of a diagnostic. A long one is cut to 14 lines.
std::string diagnostic_html(const protocols::Diagnostic& diagnostic);

}  // namespace ordeal::tools
