#pragma once
// Provides the style sheet (light, dark and print) and the script shared by all diagram pages. The
// script only adds interaction; all information is visible without it.

#include <string>
#include <string_view>

namespace ordeal::tools {

std::string_view color_css();  ///< Returns the CSS variables of the light and dark themes.
std::string common_css();      ///< Returns the CSS.
/// Returns the JavaScript, which contains no HTML markup characters.
std::string_view common_javascript();

}  // namespace ordeal::tools
