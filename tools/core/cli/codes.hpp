#pragma once
// Lists every code that sim can print, for `sim list codes` and `sim help CODE`. Scenario and
// checker codes come from their own tables; command-line and run codes are defined in codes.cpp.

#include <string_view>
#include <vector>

namespace ordeal::tools {

/// A diagnostic code, such as "CLI001", and its description.
struct CodeText {
  std::string_view code;
  std::string_view about;
};

/// Returns all codes, grouped as violations, run warnings and errors, command-line errors, and
/// scenario diagnostics.
std::vector<CodeText> all_codes();

/// The explanation that the codes with certain prefixes share.
struct CodeFamily {
  std::string_view prefixes;  ///< separated by spaces, such as "YAML SEM"
  std::string_view about;
  std::string_view page;  ///< below docs/
};

/// Returns the family of one of all_codes().
const CodeFamily& family_of(std::string_view code);

}  // namespace ordeal::tools
