#pragma once
// Splits a source file into statements, as far as is needed to find the declarations of tests.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ordeal::tools {

enum class SourceLanguage : std::uint8_t { python, ruby, javascript };

struct SourceStatement {
  /// Greater than that of the statement whose body contains it. It counts the open blocks in
  /// JavaScript, and the columns of indentation in the other languages.
  std::size_t depth = 0;
  std::string text;  ///< One line without comments. It ends where the statement's body begins.
};

/// Returns the statements of `source` in order. Invalid source gives arbitrary statements.
std::vector<SourceStatement> split_statements(std::string_view source, SourceLanguage language);

}  // namespace ordeal::tools
