#pragma once
// Renders a `DiagramLayout` as inline SVG. Colors and font sizes come from the page's style sheet
// (html_page.hpp).

#include <string>

#include "tools/analysis/html/diagram_layout.hpp"

namespace ordeal::tools {

/// Returns two adjacent SVG elements of equal height: the lane names, which stay visible while
/// scrolling, and the lanes. `number` distinguishes the diagrams on one page. Bars link to the
/// table rows "op<number>-<id>", and reason badges link to "why<number>-<reason>".
std::string render_svg(const CheckedHistory& evaluated, const DiagramLayout& layout,
                       std::size_t number, const std::string& title,
                       const std::string& description);

/// Returns the accessible description of a bar, such as "write x = 3, by c1, from 12.004 s to
/// 12.019 s".
std::string accessible_description(const checkers::History& history,
                                   const checkers::Operation& operation);

}  // namespace ordeal::tools
