#pragma once
// Names test commands and their steps in the keys of failures.

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/support/text.hpp"

namespace ordeal::tools {

/// The beginning of FailureKey::cause for a failed target of make.
inline constexpr const char* kTargetPrefix = "target ";

/// Returns true if `cause`, which may be a pattern, is that of a failed target.
inline bool is_target_cause(const std::string& cause) { return cause.starts_with(kTargetPrefix); }

/// Returns the name of the property of a test command. `index` is its position among the commands
/// of `first`, `once`, `parallel` and `finally`, and distinguishes names that had to be shortened.
inline std::string test_command_name(const std::vector<std::string>& line, std::size_t index) {
  constexpr std::size_t kNameBytesMax = 80;
  constexpr std::string_view kBrace = "{lbrace}";
  std::string name = joined(line, " ");
  std::ranges::replace(name, '\n', ' ');
  for (std::size_t at = 0; (at = name.find(kBrace, at)) != std::string::npos;)
    name.replace(at++, kBrace.size(), "{");
  if (name.size() <= kNameBytesMax) return name;
  return name.substr(0, name.rfind(' ', kNameBytesMax)) + " ... (" + std::to_string(index + 1) +
         ')';
}

}  // namespace ordeal::tools
