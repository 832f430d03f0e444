#pragma once
// Draws an explanation as a sequence diagram in SVG. Time runs downward, in order but not to scale.
// Every label has a row of its own and is cut to the width of the diagram, so no labels overlap.

#include <string>
#include <string_view>

#include "tools/analysis/html/explanation.hpp"

namespace ordeal::tools {

/// Returns an inline SVG element that is `width` pixels wide and needs the styles of
/// sequence.css. The row of step N has the ID `name` + "-N", and the element has the class
/// `name`.
std::string sequence_diagram(const Explanation& explanation, int width, const std::string& name,
                             const std::string& title = "The events that led to the failure");

/// Returns an inline SVG element that shows the dependency cycle.
/// REQUIRES: `explanation.cycle` is not empty.
std::string cycle_diagram(const Explanation& explanation);

/// Returns a self-contained SVG file with the sequence diagram and the steps.
std::string sequence_diagram_file(const Explanation& explanation);

}  // namespace ordeal::tools
