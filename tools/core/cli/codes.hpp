#pragma once
// Lists every diagnostic code that sim can print, for `sim list codes`. Scenario and checker codes
// come from their own tables; command-line and run codes are defined in codes.cpp.

#include <string>
#include <vector>

namespace ordeal::tools {

/// A diagnostic code, such as "CLI001", and its description.
struct CodeText {
  std::string code;
  std::string about;
};

/// Returns all codes, grouped as violations, run warnings and errors, command-line errors, and
/// scenario diagnostics.
std::vector<CodeText> all_codes();

}  // namespace ordeal::tools
