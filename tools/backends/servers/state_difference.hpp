#pragma once
// Describes briefly how two outputs of a state command differ.

#include <string>
#include <vector>

namespace ordeal::tools {

/// Returns at most ten lines: those that only `before` has, each after "- ", and then those that
/// only `after` has, each after "+ ". If only the order differs, shows the first displaced lines.
std::vector<std::string> state_difference(const std::string& before, const std::string& after);

}  // namespace ordeal::tools
