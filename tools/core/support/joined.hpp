#pragma once
// Joins the items of a range into one text, and splits a list at its commas.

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

/// Returns the items of a list such as "a, b", without surrounding spaces. Omits empty items.
inline std::vector<std::string> split_at_commas(std::string_view list) {
  std::vector<std::string> items;
  for (std::size_t end = 0, begin; (begin = list.find_first_not_of(", ", end)) != list.npos;) {
    end = list.find(',', begin);
    const std::string_view item = list.substr(begin, end - begin);
    items.emplace_back(item.substr(0, item.find_last_not_of(' ') + 1));
  }
  return items;
}

}  // namespace ordeal::tools
