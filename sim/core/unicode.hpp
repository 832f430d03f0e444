#pragma once
// Decodes UTF-8, and classifies the characters that must be escaped before they are printed.

#include <cstddef>
#include <string_view>

namespace ordeal::sim {

/// One UTF-8 sequence, or one byte that begins none.
struct CodePoint {
  static constexpr char32_t kInvalid = 0xFFFF'FFFF;
  char32_t code = kInvalid;
  std::size_t bytes = 1;
};

/// Decodes the code point at byte `at`. Requires: at < text.size().
CodePoint code_point_at(std::string_view text, std::size_t at);

/// Returns true for C0 and C1 controls, DEL, line and paragraph separators, bidirectional controls,
/// U+FFFE, U+FFFF and CodePoint::kInvalid.
bool is_unprintable(char32_t code);

}  // namespace ordeal::sim
