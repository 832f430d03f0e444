#pragma once
// A mutator that puts YAML anchors, aliases and merge keys into a scenario. Random byte mutations
// almost never produce an alias together with its anchor. Shared by the fuzzer and a unit test.

#include <cstddef>
#include <string>
#include <vector>

namespace scenario_test {

/// Returns the offsets in `text` at which a key, a value or a list item may begin.
inline std::vector<std::size_t> node_offsets(const std::string& text) {
  std::vector<std::size_t> offsets;
  char before = '\n';  // the last character that is not a blank
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == ' ') continue;
    const bool follows_indicator = (before == ':' || before == '-') && text[i - 1] == ' ';
    const bool follows_separator =
        before == '\n' || before == '[' || before == '{' || before == ',';
    if (follows_indicator || follows_separator) offsets.push_back(i);
    before = text[i];
  }
  return offsets;
}

/// Returns the offset of the end of the node at `begin`, within its line or its brackets.
inline std::size_t node_end(const std::string& text, std::size_t begin) {
  int depth = 0;
  for (std::size_t i = begin; i < text.size(); ++i) {
    const char c = text[i];
    if (depth == 0 && (c == '\n' || c == ',' || c == ']' || c == '}')) return i;
    if (c == '[' || c == '{') ++depth;
    if (c == ']' || c == '}') --depth;
  }
  return text.size();
}

enum class AliasUse { none, value, merge_key };

/// Returns `text` with the anchor &a on the node at offset `anchor`, and, unless `use` is none, the
/// node at offset `alias` replaced by *a or by {<<: *a}. REQUIRES: anchor <= alias <= text.size().
inline std::string with_alias(std::string text, std::size_t anchor, std::size_t alias,
                              AliasUse use) {
  if (use != AliasUse::none) {
    text.replace(alias, node_end(text, alias) - alias, use == AliasUse::value ? "*a" : "{<<: *a}");
  }
  return text.insert(anchor, "&a ");
}

}  // namespace scenario_test
