#pragma once
// Quotes arguments for the commands that reports print.

#include <string>

namespace ordeal::tools {

/// Returns `word` quoted for a shell, or unchanged if it needs no quoting.
std::string shell_quote(const std::string& word);

}  // namespace ordeal::tools
