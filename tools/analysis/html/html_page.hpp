#pragma once
// Provides what all HTML pages share: the frame, the style sheet (light, dark and print), the
// script and a few elements. The script only adds interaction; everything is visible without it.

#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/verdict.hpp"

namespace ordeal::tools {

std::string_view color_css();  ///< Returns the CSS variables of the light and dark themes.
std::string common_css();      ///< Returns the CSS.

/// Returns a complete HTML document around `main`. `style` and `script` are appended to the common
/// style sheet and script.
/// REQUIRES: `style` and `script` do not contain the closing tag of their element.
std::string html_document(const std::string& title, const std::string& main,
                          std::string_view style = "", std::string_view script = "");

/// Returns an element with the escaped `text` and the class `css`, which may be empty, on a line of
/// its own. Returns nothing if `text` is empty.
std::string text_element(const std::string& tag, std::string_view css, std::string_view text);

/// Opens a section in the colors of `verdict`, and returns its heading with the verdict's sign.
std::string verdict_heading(checkers::Verdict verdict, const std::string& title,
                            const std::string& subtitle);

/// Returns a paragraph of short `facts`, or nothing if there are none.
std::string facts_paragraph(const std::vector<std::string>& facts,
                            const std::string& attributes = "");

}  // namespace ordeal::tools
