#include "tools/core/scenario/document.hpp"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/tree_builder.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the 1-based list index in a path component, or 0 if it is not a number.
std::size_t item_number(const std::string& part) {
  std::uint64_t number = 0;
  parse_unsigned(part, number);
  return number;
}

// Returns the item of the list `nodes` whose `name` is `part`, or null if there is none.
Value* group_named(Value& nodes, const std::string& part) {
  for (Value& group : nodes.items) {
    const Value* name = group.is_map() ? group.find("name") : nullptr;
    if (name != nullptr && name->text == part) return &group;
  }
  return nullptr;
}

// If `part` is a key that applies to all groups of a protocol, returns the item of the list `nodes`
// that has it, or else the first item. Otherwise returns null.
Value* group_for_key(Value& nodes, const std::string& part) {
  if (part != "variant" && part != "settings" && part != "versions") return nullptr;
  for (Value& group : nodes.items) {
    if (group.is_map() && group.find(part) != nullptr) return &group;
  }
  return nodes.items.empty() ? nullptr : &nodes.items.front();
}

constexpr std::size_t kBytesMax = std::size_t{1} << 20;
constexpr std::size_t kDepthMax = 64;

// Returns the byte offset at which nesting exceeds kDepthMax, if any. yaml-cpp takes quadratic time
// on unclosed brackets and recurses for every "- " on a line. Unclosed brackets in quotes and
// comments are counted too; no legitimate file has that many.
std::optional<std::size_t> too_deep_at(std::string_view text) {
  std::size_t brackets = 0;
  std::size_t dashes = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '[' || c == '{') ++brackets;
    if ((c == ']' || c == '}') && brackets > 0) --brackets;
    if (c == '-' || c == '?') ++dashes;
    if (c != '-' && c != '?' && c != ' ') dashes = 0;
    const bool is_next_nested = i + 1 < text.size() && text[i + 1] == ' ';
    if (c == '-' && !is_next_nested) dashes = 0;
    if (brackets > kDepthMax || dashes > kDepthMax) return i;
  }
  return std::nullopt;
}

// Returns the byte offsets of the tabs in `line` that are outside comments and quotes.
std::vector<std::size_t> tabs_in(const std::string& line) {
  std::vector<std::size_t> tabs;
  char quote = 0;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const bool after_blank = i == 0 || line[i - 1] == ' ' || line[i - 1] == '\t';
    if (quote == 0 && line[i] == '#' && after_blank) break;
    if (line[i] == '\t' && quote == 0) tabs.push_back(i);
    if (quote == 0 && (line[i] == '"' || line[i] == '\'')) {
      // An apostrophe inside a word does not start a quoted string.
      if (after_blank || line[i - 1] == '[' || line[i - 1] == '{' || line[i - 1] == ',')
        quote = line[i];
    } else if (quote != 0 && line[i] == quote) {
      quote = 0;
    }
  }
  return tabs;
}

}  // namespace

bool read_set_option(std::string_view text, SetOption& option) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos || equals == 0) return false;
  const std::string path(text.substr(0, equals));
  for (const std::string& part : split_at(path, '.')) {
    if (part.empty() || part.find_first_of(" \t") != std::string::npos) return false;
  }
  option.path = path;
  option.value = std::string(text.substr(equals + 1));
  return true;
}

const Value* Value::find(std::string_view key) const {
  for (std::size_t i = 0; i < keys.size(); ++i) {
    if (keys[i].text == key) return &items[i];
  }
  return nullptr;
}

std::vector<const Key*> Value::keys_among(const std::vector<std::string>& tokens) const {
  std::vector<const Key*> found;
  for (const Key& key : keys) {
    if (std::find(tokens.begin(), tokens.end(), key.text) != tokens.end()) found.push_back(&key);
  }
  return found;
}

Document::Document(SourceText source, std::vector<SetOption> sets, YamlDialect dialect)
    : source_(std::move(source)), sets_(std::move(sets)) {
  if (reject_invalid_text(dialect)) return;
  if (!build_tree(*this, source_, -1, root_, dialect)) return;
  if (dialect == YamlDialect::compose && !root_.is_map()) {
    error(codes::kWrongShape, root_.location, "a compose file is a map with the key \"services\"");
    return;
  }
  if (root_.kind == Value::Kind::null && !root_.is_reported) {
    error(codes::kEmpty, YamlLocation{}, source_.name() + " is empty",
          "a scenario begins with sim: 1");
    return;
  }
  if (!root_.is_map()) {
    error(codes::kWrongShape, root_.location, "a scenario is a map of keys",
          "it begins with sim: 1");
    return;
  }
  for (int set = 0; set < static_cast<int>(sets_.size()); ++set) apply_set_option(set);
  has_tree_ = true;
}

Document Document::nested(Value root, const std::vector<std::string>& skipped) const {
  Document inner = *this;
  inner.root_ = std::move(root);
  for (std::size_t set = 0; set < sets_.size(); ++set) {
    if (!std::ranges::contains(skipped, split_at(sets_[set].path, '.').front()))
      inner.apply_set_option(static_cast<int>(set));
  }
  inner.diagnostics_.clear();
  inner.error_count_ = 0;
  return inner;
}

// Rejects input that must not reach the parser: excessive size or nesting, invalid UTF-8, and tabs.
// Returns true if it reported an error.
bool Document::reject_invalid_text(YamlDialect dialect) {
  if (source_.text().size() > kBytesMax) {
    const auto [line, column] = source_.location_of(kBytesMax);
    error(codes::kTooLarge, YamlLocation{line, column, 1, -1},
          "this file exceeds the 1 MiB limit for a scenario");
    return true;
  }
  if (const std::optional<std::size_t> bad = first_bad_byte(source_.text())) {
    const auto [line, column] = source_.location_of(*bad);
    error(codes::kNotText, YamlLocation{line, column, 1, -1}, "this byte is not UTF-8 text");
    return true;
  }
  if (const std::optional<std::size_t> deep = too_deep_at(source_.text())) {
    const auto [line, column] = source_.location_of(*deep);
    error(codes::kTooLarge, YamlLocation{line, column, 1, -1},
          "more than " + std::to_string(kDepthMax) + " lists and maps are open here",
          "is a [ or a { not closed?");
    return true;
  }
  if (dialect == YamlDialect::compose) return false;
  for (int line = 1; line <= source_.line_count(); ++line) {
    for (const std::size_t tab : tabs_in(source_.line(line))) {
      error(codes::kTab, YamlLocation{line, source_.column(line, tab), 1, -1}, "a tab",
            "use spaces: YAML does not define the width of a tab");
    }
  }
  return error_count_ > 0;
}

void Document::apply_set_option(int set) {
  const SetOption& option = sets_[static_cast<std::size_t>(set)];
  const YamlLocation location{0, 0, 1, set};
  Value value;
  if (option.value.size() > kBytesMax || too_deep_at(option.value)) {
    error(codes::kTooLarge, location, "this value is too large or too deeply nested");
    return;
  }
  if (!build_tree(*this, SourceText("", option.value), set, value)) return;
  Value* at = &root_;
  for (const std::string& part : split_at(option.path, '.')) {
    if (at->is_list() && at == root_.find("nodes") && item_number(part) == 0) {
      if (Value* named = group_named(*at, part)) {
        at = named;
        continue;
      }
      at = group_for_key(*at, part);
      if (at == nullptr) {
        error(codes::kBadSet, location, "no item of \"nodes\" has the name \"" + part + '"',
              "select a group by its name or position: nodes.NAME.count or nodes.1.count");
        return;
      }
    }
    if (at->is_list()) {
      const std::size_t number = item_number(part);
      if (number == 0 || number > at->items.size()) {
        error(codes::kBadSet, location, "\"" + part + "\" is not an index of that list",
              "items are counted from 1, and there are " + std::to_string(at->items.size()));
        return;
      }
      at = &at->items[number - 1];
      continue;
    }
    if (!at->is_map()) {
      *at = Value{};
      at->kind = Value::Kind::map;
      at->location = location;
    }
    const auto found = std::find_if(at->keys.begin(), at->keys.end(),
                                    [&](const Key& key) { return key.text == part; });
    const auto index = static_cast<std::size_t>(found - at->keys.begin());
    if (found == at->keys.end()) {
      at->keys.push_back({part, location});
      at->items.emplace_back();
      at->items.back().location = location;
    }
    at = &at->items[index];
  }
  *at = std::move(value);
}

SourceLocation Document::source_location(const YamlLocation& location) const {
  if (location.set < 0) return {source_.name(), location.line, location.column};
  const SetOption& option = sets_[static_cast<std::size_t>(location.set)];
  return {"--set " + option.path + "=" + option.value, 0, 0};
}

Diagnostic& Document::add(Severity severity, std::string_view code, const YamlLocation& location,
                          std::string message, std::string help) {
  Diagnostic diagnostic;
  diagnostic.severity = severity;
  diagnostic.code = code;
  diagnostic.message = std::move(message);
  diagnostic.location = source_location(location);
  if (location.set < 0) diagnostic.source_line = source_.line(location.line);
  diagnostic.caret_length = location.length;
  diagnostic.help = std::move(help);
  diagnostics_.push_back(std::move(diagnostic));
  return diagnostics_.back();
}

void Document::add(Diagnostic diagnostic) {
  error_count_ += diagnostic.severity == Severity::error;
  diagnostics_.push_back(std::move(diagnostic));
}

Diagnostic& Document::error(std::string_view code, const YamlLocation& location,
                            std::string message, std::string help) {
  ++error_count_;
  return add(Severity::error, code, location, std::move(message), std::move(help));
}

Diagnostic& Document::warning(std::string_view code, const YamlLocation& location,
                              std::string message, std::string help) {
  return add(Severity::warning, code, location, std::move(message), std::move(help));
}

}  // namespace ordeal::tools
