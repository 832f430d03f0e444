#pragma once
// Joins the items of a range into one text.

#include <functional>
#include <string>
#include <string_view>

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

}  // namespace ordeal::tools
