#pragma once
// Formats a list of names for a message.

#include <string>
#include <vector>

namespace ordeal::tools {

/// Joins `tokens` with commas: "a, b, c".
inline std::string comma_list(const std::vector<std::string>& tokens) {
  std::string text;
  for (const std::string& token : tokens) text += (text.empty() ? "" : ", ") + token;
  return text;
}

}  // namespace ordeal::tools
