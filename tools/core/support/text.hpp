#pragma once
// Splits, joins and classifies text. Only ASCII has letters, and nothing depends on the locale.

#include <string>
#include <string_view>
#include <vector>

namespace ordeal::tools {

/// Joins `parts` with `separator`. Empty parts at the beginning are omitted.
std::string join_with(const std::vector<std::string>& parts, std::string_view separator);

/// Returns the parts between the separators, including the empty ones. An empty text has no parts.
std::vector<std::string> split_at(std::string_view text, char separator);

std::string lower_case(std::string_view text);

/// Pads `text` with leading spaces to `columns` bytes. Longer text is returned unchanged.
std::string right_aligned(const std::string& text, std::size_t columns);

inline bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
/// Returns true if `c` is a letter, a digit or one of `others`.
bool is_word_character(char c, std::string_view others);
bool has_only_word_characters(std::string_view text, std::string_view others);

/// Returns the member `name` of each element of `specs`.
std::vector<std::string> spec_names(const auto& specs) {
  std::vector<std::string> names;
  for (const auto& spec : specs) names.emplace_back(spec.name);
  return names;
}

}  // namespace ordeal::tools
