#include "tools/analysis/html/abbreviation.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "tools/core/support/markup.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// A text of the form `head`, or `head{parts}tail` with either kind of bracket.
struct TextPart {
  std::string head, brackets, tail;
  std::vector<TextPart> parts;
  bool is_omitted = false;

  // Consumes text up to a bracket or a comma outside quotation marks. A list that has no structs
  // counts as plain text.
  static std::string plain(std::string_view& text, std::string_view stops) {
    std::size_t end = 0;
    for (bool is_quoted = false; end < text.size(); ++end) {
      if (text[end] == '"') is_quoted = !is_quoted;
      if (is_quoted && text[end] == '\\' && end + 1 < text.size()) ++end;
      if (is_quoted || !stops.contains(text[end])) continue;
      const std::size_t next = text.find_first_of("[]{", end + 1);
      if (text[end] != '[' || next == text.npos || text[next] != ']') break;
      end = next;
    }
    return std::string(std::exchange(text, text.substr(end)).substr(0, end));
  }

  static TextPart consume(std::string_view& text, bool is_nested) {
    TextPart part;
    if (text.starts_with(' ')) text.remove_prefix(1);
    part.head = plain(text, is_nested ? "{[]}," : "{");
    if (!text.starts_with('{') && !text.starts_with('[')) return part;
    part.brackets = text[0] == '{' ? "{}" : "[]";
    do {
      text.remove_prefix(1);
      part.parts.push_back(consume(text, true));
    } while (text.starts_with(','));
    if (!text.empty()) text.remove_prefix(1);
    part.tail = plain(text, is_nested ? "]}," : "");
    return part;
  }

  static TextPart of(const std::string& text) {
    const std::string start = shortened(text, 1000);
    std::string_view rest = start;
    return consume(rest, false);
  }

  void visit_fields(const std::string& path,
                    const std::function<void(TextPart&, TextField)>& visit) {
    for (TextPart& part : parts) {
      const std::size_t name_end = part.head.find(':') + 1;
      const std::string name = path + part.head.substr(0, name_end);
      const std::size_t value =
          std::min(part.head.find_first_not_of(' ', name_end), part.head.size());
      part.parts.empty() ? visit(part, {name, part.head.substr(value)})
                         : part.visit_fields(name, visit);
    }
  }

  // Omits the type name in `ballot: Ballot{...}` or `entries: [Entry{...}]`, where the name of the
  // field repeats it. Other type names may be all that distinguishes two commands.
  void omit_type_names() {
    constexpr std::size_t kStem = 4;
    for (TextPart& part : parts) {
      const std::size_t type = part.head.find_last_of(": ") + 1;
      const std::string& field = brackets == "[]" ? head : part.head;
      if (part.brackets == "{}" && field.starts_with(lower_case(part.head.substr(type, kStem))))
        part.head.erase(type);
      part.omit_type_names();
    }
  }

  // Returns nullopt if all fields are omitted. `last` follows the fields.
  std::optional<std::string> text(const std::string& last = "") const {
    if (parts.empty()) return is_omitted ? std::nullopt : std::optional(head);
    std::vector<std::string> shown;
    for (const TextPart& part : parts) {
      if (const auto each = part.text()) shown.push_back(*each);
    }
    if (shown.empty()) return std::nullopt;
    // A list must not seem shorter than it is.
    const bool is_cut = brackets == "[]" && shown.size() < parts.size();
    return head + brackets[0] + joined(shown, ", ") + (is_cut ? kOmission : last) + brackets[1] +
           tail;
  }

  static constexpr const char* kOmission = " \xE2\x80\xA6";
};

}  // namespace

std::vector<TextField> text_fields(const std::string& text) {
  std::vector<TextField> fields;
  TextPart::of(text).visit_fields(
      "", [&](TextPart&, TextField field) { fields.push_back(std::move(field)); });
  return fields;
}

std::string abbreviated(const std::string& text, std::size_t columns,
                        const std::function<int(const TextField&)>& importance) {
  if (display_width(text) <= columns) return text;
  TextPart root = TextPart::of(text);
  std::vector<std::pair<int, TextPart*>> fields;
  root.visit_fields("", [&](TextPart& part, const TextField& field) {
    fields.emplace_back(-importance(field), &part);
  });
  std::ranges::stable_sort(fields, {}, [](const auto& field) { return field.first; });
  root.omit_type_names();
  std::string result = root.text().value();
  for (; display_width(result) > columns && fields.size() > 1; fields.pop_back()) {
    fields.back().second->is_omitted = true;
    result = root.text(TextPart::kOmission).value();
  }
  return shortened(result, columns);
}

}  // namespace ordeal::tools
