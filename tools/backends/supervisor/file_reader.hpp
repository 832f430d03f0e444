#pragma once
// Gives the analyses of a program's output access to the files of its node.

#include <functional>
#include <optional>
#include <string>

namespace ordeal::tools {

/// Returns the contents of a file, or nullopt if it cannot be read.
using FileReader = std::function<std::optional<std::string>(const std::string& path)>;

}  // namespace ordeal::tools
