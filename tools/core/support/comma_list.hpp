#pragma once
// Formats a list of names for a message.

#include <string>
#include <vector>

#include "tools/core/support/text.hpp"

namespace ordeal::tools {

/// Joins `tokens` with commas: "a, b, c".
inline std::string comma_list(const std::vector<std::string>& tokens) {
  return joined(tokens, ", ");
}

}  // namespace ordeal::tools
