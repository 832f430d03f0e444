#include "tools/core/support/text.hpp"

#include <algorithm>

namespace ordeal::tools {

std::vector<std::string> split_at(std::string_view text, char separator) {
  std::vector<std::string> parts;
  for (std::size_t at = 0; !text.empty() && at <= text.size(); at += parts.back().size() + 1) {
    parts.emplace_back(text.substr(at, text.find(separator, at) - at));
  }
  return parts;
}

std::vector<std::string> split_at_commas(std::string_view list) {
  std::vector<std::string> items;
  for (std::size_t end = 0, begin; (begin = list.find_first_not_of(", ", end)) != list.npos;) {
    end = list.find(',', begin);
    const std::string_view item = list.substr(begin, end - begin);
    items.emplace_back(item.substr(0, item.find_last_not_of(' ') + 1));
  }
  return items;
}

std::string lower_case(std::string_view text) {
  std::string lower;
  for (const char c : text) lower += c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  return lower;
}

std::string strip_digits(std::string text) {
  std::erase_if(text, [](char c) { return c >= '0' && c <= '9'; });
  return text;
}

std::string right_aligned(const std::string& text, std::size_t columns) {
  return std::string(columns - std::min(columns, text.size()), ' ') + text;
}

bool is_word_character(char c, std::string_view others) {
  return is_letter(c) || (c >= '0' && c <= '9') || others.contains(c);
}

bool has_only_word_characters(std::string_view text, std::string_view others) {
  for (const char c : text) {
    if (!is_word_character(c, others)) return false;
  }
  return true;
}

}  // namespace ordeal::tools
