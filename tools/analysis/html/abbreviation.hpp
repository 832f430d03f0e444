#pragma once
// Shortens text with nested fields, such as `Vote{term: 3, granted: true}` or JSON, by omitting the
// least important fields and not the last ones.

#include <functional>
#include <string>
#include <vector>

namespace ordeal::tools {

/// An innermost field.
struct TextField {
  std::string path;   ///< Identifies the field among texts of the same shape.
  std::string value;  ///< As it is written, with any quotation marks.
};

/// Returns the fields in the first kilobyte of `text`. Unbalanced brackets are tolerated.
std::vector<TextField> text_fields(const std::string& text);

/// Returns `text` in at most `columns` columns. Omits redundant type names, and then
/// fields in order of `importance`, the last first among equals. An ellipsis marks the omission.
std::string abbreviated(const std::string& text, std::size_t columns,
                        const std::function<int(const TextField&)>& importance);

}  // namespace ordeal::tools
