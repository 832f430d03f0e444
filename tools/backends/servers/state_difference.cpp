#include "tools/backends/servers/state_difference.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "tools/backends/servers/deployment_state.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kVariationsMin = 3;
constexpr char kNullType = 'n';  // It fits any other type of value.

using StateLines = std::vector<std::string>;

StateLines state_lines(const std::string& text) {
  return LineBuffer().add(text.empty() || text.ends_with('\n') ? text : text + '\n');
}

// Returns the lines of `lines` for which `others` has no equal line left.
StateLines lines_not_in(const StateLines& lines, const StateLines& others) {
  std::map<std::string_view, std::ptrdiff_t> counts;
  for (const std::string& line : others) ++counts[line];
  StateLines rest;
  for (const std::string& line : lines) {
    if (--counts[line] < 0) rest.push_back(line);
  }
  return rest;
}

// A long line is cut to the part where it begins to differ from the line at its position in
// `others`.
void add_difference(const char* sign, const StateLines& lines, const StateLines& others,
                    StateLines& difference) {
  constexpr std::size_t kLinesMax = 4, kColumns = 90, kContext = 30;
  for (std::size_t i = 0; i < std::min(lines.size(), kLinesMax); ++i) {
    const std::string& line = lines[i];
    const auto differs =
        i < others.size() ? std::ranges::mismatch(line, others[i]).in1 : line.begin();
    const auto common = static_cast<std::size_t>(differs - line.begin());
    const std::size_t first = line.size() > kColumns && common > kContext ? common - kContext : 0;
    difference.push_back(sign + std::string(first > 0 ? "..." : "") + line.substr(first, kColumns) +
                         (first + kColumns < line.size() ? "..." : ""));
  }
  if (lines.size() <= kLinesMax) return;
  difference.push_back(sign + ("(" + std::to_string(lines.size() - kLinesMax)) + " more)");
}

// Returns the words and numbers of `response`, without those that stand for an absent value.
std::vector<std::string> values_of(const std::string& response) {
  static const LogPattern separators("[][(){}\"',:;=| \t]+"),
      absent("^(nil|null|none|undefined)?$");
  std::vector<std::string> values = split_at(separators.replace_all(response, " "), ' ');
  std::erase_if(values, [](auto& value) { return absent.match(lower_case(value)).has_value(); });
  return values;
}

std::string without_numbers(const std::string& text) {
  static const LogPattern number("-?[0-9]+");
  return number.replace_all(text, "N");
}

std::string difference_kind(const std::string& original, const std::string& twin) {
  const std::vector<std::string> expected = values_of(original), actual = values_of(twin);
  const bool is_missing = !lines_not_in(expected, actual).empty();
  const bool is_extra = !lines_not_in(actual, expected).empty();
  if (is_missing != is_extra) return is_missing ? "missing on the twin" : "missing on the original";
  if (!is_missing && expected != actual) return "different order";
  return without_numbers(original) == without_numbers(twin) ? "different number" : "different text";
}

struct ResponseFields {
  std::string value_of(const FieldPath& path) const {
    return values.contains(path) ? values.at(path) : "";
  }

  std::set<std::string> names_within(const FieldPath& parent) const {
    std::set<std::string> names;
    for (auto next = types.upper_bound(parent); next != types.end(); ++next) {
      const FieldPath& path = next->first;
      if (std::ranges::mismatch(parent, path).in1 != parent.end()) break;
      names.insert(path[parent.size()]);
    }
    return names;
  }

  // Returns true if `parent` may be a map. Its values have one type, and unless its names are known
  // to vary, they are records with the same fields. Two maps may have the same keys too.
  bool has_keys(const FieldPath& parent, const FieldHistory& history) const {
    std::set<char> inner_types;
    std::set<std::set<std::string>> records;
    bool has_inner_map = false;
    const std::set<std::string> names = names_within(parent);
    FieldPath path = parent;
    path.emplace_back();
    for (const std::string& name : names) {
      path.back() = name;
      if (types.at(path) != kNullType) inner_types.insert(types.at(path));
      records.insert(names_within(path));
      has_inner_map |= history.has_varied(path);
    }
    static const LogPattern field("[a-z]");  // Codes such as "EUR" are data.
    const bool has_records =
        names.size() > 1 && records.size() == 1 && records.begin()->size() > 1 && !has_inner_map &&
        std::ranges::any_of(*records.begin(), [](auto& name) { return !!field.match(name); });
    return inner_types.size() <= 1 && (has_records || history.has_varied(parent));
  }

  // Returns e.g. "user.id", without the names that may be data.
  std::string stable_name(const FieldPath& path, const FieldHistory& history) {
    std::vector<std::string> names;
    for (auto name = path.begin(); name != path.end(); ++name) {
      const auto [parent, is_new] = is_map.try_emplace({path.begin(), name});
      if (is_new) parent->second = has_keys(parent->first, history);
      if (!parent->second || history.is_required(parent->first, *name)) names.push_back(*name);
    }
    return joined(names, ".");
  }

  std::vector<FieldPath> paths;             // In order, with N for the numbers in names.
  std::map<FieldPath, std::string> values;  // The text up to the next name; {} precedes the first.
  std::map<FieldPath, char> types;   // The quotation mark or bracket that begins a value, or 'a'.
  std::map<FieldPath, bool> is_map;  // The results of has_keys().
};

// Returns the length of the word, the quoted text or the character at the beginning of `text`.
std::size_t token_size(std::string_view text) {
  std::size_t size = 1;
  if (text[0] == '"' || text[0] == '\'') {
    while (size < text.size() && text[size] != text[0]) size += text[size] == '\\' ? 2 : 1;
    return size < text.size() ? size + 1 : 1;
  }
  while (is_letter(text[0]) && size < text.size() && is_word_character(text[size], "_-")) ++size;
  return size;
}

ResponseFields fields_of(std::string_view response) {
  static const LogPattern id(".*[0-9][A-Za-z-].*");
  ResponseFields fields;
  FieldPath path;
  std::vector<FieldPath> parents = {{}};  // One for each open brace.
  while (!response.empty()) {
    const std::string token(response.substr(0, token_size(response)));
    response.remove_prefix(token.size());
    const bool is_quoted = !is_letter(token[0]) && token.size() > 2;
    if (is_quoted
            ? response.starts_with(':')
            : is_letter(token[0]) && (response.starts_with('=') || response.starts_with(':'))) {
      const std::string name = is_quoted ? token.substr(1, token.size() - 2) : token;
      path = parents.back();
      path.push_back(without_numbers(id.replace_all(name, "0")));
      fields.paths.push_back(path);
      const std::size_t first = response.find_first_not_of(" :=");
      const bool is_word = first == response.npos || is_word_character(response[first], "-");
      const bool is_null = first != response.npos && response.substr(first).starts_with("null");
      fields.types.emplace(path, is_null ? kNullType : is_word ? 'a' : response[first]);
    }
    if (token == "{") parents.push_back(path);
    fields.values[path] += token;
    if (token == "}" && parents.size() > 1) {
      path = parents.back();
      parents.pop_back();
    }
  }
  return fields;
}

}  // namespace

// Names without any of the previous ones may be those of an error.
void FieldHistory::Names::add(const std::set<std::string>& names) {
  if (sizes.empty()) last = constant = names;
  if (std::ranges::includes(names, last) || std::ranges::includes(last, names))
    sizes.insert(names.size());
  if (names.size() == last.size() && alternatives.size() < kVariationsMin)
    alternatives.insert({last, names});
  const auto is_kept = [&](const std::string& name) { return names.contains(name); };
  if (names.empty() || std::ranges::any_of(last, is_kept)) {
    has_lost_name |= !std::ranges::all_of(last, is_kept);
    std::erase_if(constant, std::not_fn(is_kept));
  }
  last = names;
}

void FieldHistory::add(const std::string& response) {
  constexpr std::size_t kObjectsMax = 1'000;
  const ResponseFields fields = fields_of(response);
  if (!fields.paths.empty()) objects_[{}].add(fields.names_within({}));
  for (const auto& [path, type] : fields.types) {
    if (type == '{' && (objects_.size() < kObjectsMax || objects_.contains(path)))
      objects_[path].add(fields.names_within(path));
  }
}

bool FieldHistory::has_varied(const FieldPath& path) const {
  if (!objects_.contains(path)) return false;
  const Names& names = objects_.at(path);
  return std::max(names.sizes.size(), names.alternatives.size()) >= kVariationsMin;
}

bool FieldHistory::is_required(const FieldPath& path, const std::string& name) const {
  if (!has_varied(path)) return false;
  const Names& names = objects_.at(path);
  return names.has_lost_name && names.constant.size() >= 2 && names.constant.contains(name);
}

std::vector<std::string> difference_kinds(const std::string& original, const std::string& twin,
                                          const FieldHistory& history) {
  if (original.starts_with("fail")) return {"failure on the original"};
  if (twin.starts_with("fail")) return {"failure on the twin"};
  ResponseFields expected = fields_of(original), actual = fields_of(twin);
  const bool has_same_names = expected.paths == actual.paths;
  std::set<FieldPath> paths = {{}};
  for (const ResponseFields* each : {&expected, &actual})
    paths.insert(each->paths.begin(), each->paths.end());
  std::set<std::string> kinds;
  for (const FieldPath& path : paths) {
    const std::string first = expected.value_of(path), second = actual.value_of(path);
    // The punctuation after a value depends on the next field.
    if (has_same_names ? first == second : values_of(first) == values_of(second)) continue;
    const std::string name = (first.empty() ? actual : expected).stable_name(path, history);
    kinds.insert(difference_kind(first, second) + (name.empty() ? "" : " in " + name));
  }
  // If many names differ, they are probably data too.
  constexpr std::size_t kFieldsMax = 8;
  const bool are_comparable = has_same_names || (!expected.paths.empty() && !actual.paths.empty() &&
                                                 kinds.size() <= kFieldsMax);
  return kinds.empty() || !are_comparable ? std::vector{difference_kind(original, twin)}
                                          : std::vector(kinds.begin(), kinds.end());
}

std::vector<std::string> state_difference(const std::string& before, const std::string& after) {
  const StateLines old_lines = state_lines(before), new_lines = state_lines(after);
  StateLines removed = lines_not_in(old_lines, new_lines);
  StateLines added = lines_not_in(new_lines, old_lines);
  StateLines difference;
  if (removed.empty() && added.empty()) {
    const auto [old_line, new_line] = std::ranges::mismatch(old_lines, new_lines);
    if (old_line == old_lines.end()) return {"Only the line ends differ."};
    difference = {"Only the order differs, from line " +
                  std::to_string(old_line - old_lines.begin() + 1) +
                  " on. If it has no meaning, sort the output."};
    removed = {*old_line};
    added = {*new_line};
  }
  add_difference("- ", removed, added, difference);
  add_difference("+ ", added, removed, difference);
  return difference;
}

bool is_error_message(const std::string& text) {
  static const LogPattern error(
      "^[[:space:]]*(-?(ERR|NOAUTH|NOPERM|WRONGTYPE|WRONGPASS|LOADING|MASTERDOWN|CLUSTERDOWN|"
      "MISCONF|MOVED) |\\(error\\)|(ERROR|[Ee]rror|[Uu]sage): |ERROR [0-9]{4} "
      "|"
      "(Unauthorized|Forbidden)[[:space:]]*$|\\{ *\"error\" *: *\"[^\"])");
  static const LogPattern list_of_values("^error: [^\n]*\n[a-z0-9][^:\n]*(\n|$)");
  const bool is_one_message = text.find('\n') >= text.size() - 1 || text.starts_with('<');
  return text.size() <= kErrorMessageBytesMax && !list_of_values.match(text) &&
         (error.match(text) || (is_one_message && is_unknown_request(text)));
}

bool is_unknown_request(const std::string& response) {
  static const LogPattern refusal(
      "([Uu]n(known|recognized|supported)|[Nn]o such|[Ii]nvalid|[Bb]ad) "
      "(sub)?(command|method|operation|route)|"
      "404 (Not Found|page not found)|Error code: 404|Method Not Allowed|Cannot (GET|POST) "
      "/|\"detail\": ?\"Not Found\"");
  return refusal.match(response).has_value();
}

}  // namespace ordeal::tools
