#pragma once
// Splits, joins and classifies text. Only ASCII has letters, and nothing depends on the locale.

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace ordeal::tools {

/// Returns `text_of` each of the `items`, with `separator` between them.
template <class Range, class TextOf = std::identity>
std::string joined(const Range& items, std::string_view separator, TextOf text_of = {}) {
  std::string text;
  bool is_first = true;
  for (const auto& item : items) {
    if (!is_first) text += separator;
    text += std::invoke(text_of, item);
    is_first = false;
  }
  return text;
}

/// Returns the parts between the separators, including the empty ones. An empty text has no parts.
std::vector<std::string> split_at(std::string_view text, char separator);
/// Returns the items of a list such as "a, b", without surrounding spaces. Omits empty items.
std::vector<std::string> split_at_commas(std::string_view list);

std::string lower_case(std::string_view text);
std::string strip_digits(std::string text);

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
