#include "tools/backends/servers/state_difference.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "tools/backends/servers/deployment_state.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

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
  std::string value_of(const std::string& name) const {
    return values.contains(name) ? values.at(name) : "";
  }

  // Returns true if `name` is beside fields with other types of value, unlike the key of a map. The
  // types are words or numbers, quoted texts, lists and maps.
  bool is_in_record(const std::string& name) const {
    std::set<char> types;
    for (const auto& [other, depth] : depths) {
      const std::string& text = values.at(other);
      const std::size_t first = text.find_first_not_of(" :=", text.find_first_of(":="));
      const char c = first == text.npos ? 'a' : text[first];
      if (depth == depths.at(name)) types.insert(is_word_character(c, "-") ? 'a' : c);
    }
    return types.size() > 1;
  }

  std::vector<std::string> names;     // In order, with N for their numbers.
  std::map<std::string, int> depths;  // The number of braces around each name.
  std::map<std::string, std::string>
      values;  // The text up to the next name; "" precedes the first.
};

ResponseFields fields_of(const std::string& response) {
  static const LogPattern id(".*[0-9][A-Za-z-].*");
  ResponseFields fields;
  std::string name;
  int depth = 0;
  for (auto begin = response.begin(); begin != response.end();) {
    const auto end = std::find_if(begin + 1, response.end(), [&](char c) {
      return !is_letter(*begin) || !is_word_character(c, "_-");
    });
    const std::string_view rest(end, response.end());
    if (is_letter(*begin) && (rest.starts_with('=') || rest.starts_with(':') ||
                              rest.starts_with("\":") || rest.starts_with("':"))) {
      fields.names.push_back(name = without_numbers(id.replace_all({begin, end}, "0")));
      fields.depths.emplace(name, depth);
    }
    depth += int{*begin == '{'} - int{*begin == '}'};
    fields.values[name].append(begin, end);
    begin = end;
  }
  return fields;
}

}  // namespace

void FieldHistory::add(const std::string& response) {
  if (has_varied_) return;
  const std::vector<std::string> listed = fields_of(response).names;
  const std::set<std::string> names(listed.begin(), listed.end());
  if (names.empty()) return;
  has_varied_ = !names_.empty() && names != names_ &&
                (std::ranges::includes(names, names_) || std::ranges::includes(names_, names));
  names_ = names;
}

std::vector<std::string> difference_kinds(const std::string& original, const std::string& twin,
                                          const FieldHistory& history) {
  if (original.starts_with("fail")) return {"failure on the original"};
  if (twin.starts_with("fail")) return {"failure on the twin"};
  const ResponseFields expected = fields_of(original), actual = fields_of(twin);
  const bool has_same_names = expected.names == actual.names;
  std::set<std::string> names = {""};
  for (const ResponseFields* each : {&expected, &actual})
    names.insert(each->names.begin(), each->names.end());
  std::vector<std::string> kinds;
  for (const std::string& name : names) {
    const std::string first = expected.value_of(name), second = actual.value_of(name);
    // The punctuation after a value depends on the next field.
    if (has_same_names ? first == second : values_of(first) == values_of(second)) continue;
    const ResponseFields& owner = first.empty() ? actual : expected;
    const bool is_named = !name.empty() && (!history.has_varied() || owner.is_in_record(name));
    const std::string kind = difference_kind(first, second) + (is_named ? " in " + name : "");
    if (!contains(kinds, kind)) kinds.push_back(kind);
  }
  // If many names differ, they are probably data too.
  constexpr std::size_t kFieldsMax = 8;
  const bool are_comparable = has_same_names || (!expected.names.empty() && !actual.names.empty() &&
                                                 kinds.size() <= kFieldsMax);
  return kinds.empty() || !are_comparable ? std::vector{difference_kind(original, twin)} : kinds;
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
