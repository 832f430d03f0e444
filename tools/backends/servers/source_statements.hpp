#pragma once
// Splits JavaScript into statements, as far as is needed to find the declarations of tests.

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace ordeal::tools {

struct SourceStatement {
  std::size_t depth = 0;  ///< The number of open blocks.
  std::string text;       ///< One line without comments. It ends where the statement's body begins.
};

/// Returns the statements of `source` in order. Invalid source gives arbitrary statements.
std::vector<SourceStatement> split_statements(std::string_view source);

}  // namespace ordeal::tools
