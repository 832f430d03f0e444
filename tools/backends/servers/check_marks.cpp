#include "tools/backends/servers/check_marks.hpp"

#include <algorithm>
#include <array>
#include <ranges>

#include "tools/backends/servers/printed_errors.hpp"
#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the words that the check `text` would have in the cause of a `FAIL:` line.
std::string check_name(const std::string& text) {
  const std::string mark = "FAIL ";
  const std::vector<ExitCause> causes = printed_failures("FAIL: " + text);
  return causes.empty() || !causes.front().cause.starts_with(mark)
             ? ""
             : causes.front().cause.substr(mark.size());
}

struct MarkForm {
  LogPattern pattern;
  std::size_t name_group = 1;
};

// The most certain form comes first.
const std::array<MarkForm, 6>& mark_forms() {
  static const std::array<MarkForm, 6> forms = {
      {{LogPattern("^[^ :]+:[0-9]+:([A-Za-z_0-9]+):FAIL")},  // Unity
       {LogPattern("^ *(✗|✘|✖|✕|❌|::error[^:]*::|\\[?(NG|FAIL|FAILED|not ok)]? ) *([^ ].*)"), 3},
       {LogPattern("^(.*[^ .:])[ .:]* \\[?(FAIL|FAILED|✗|✘|✖|✕|❌)($|[]:!]| +\\()")},
       {LogPattern("(^| )((test|check)_[A-Za-z_0-9]+) failed"), 2},
       {LogPattern("^ *([Tt]est|[Cc]heck|[Aa]ssertion) failed: +(.*)"), 2},
       {LogPattern("^ *\\{?\"([A-Za-z_ ]+)\": ?false")}}};  // A field of a report in JSON.
  return forms;
}

// Returns the lines that may have a mark, and each field of a report in JSON as a line.
std::vector<std::string> candidate_lines(const std::vector<std::string>& lines) {
  static const LogPattern mark("FAIL|NG|not ok|::error|failed|✗|✘|✖|✕|❌"),
      report("^\\{.*\"(checks|results|tests)\": ?(\\{[^{}]*})");
  std::vector<std::string> candidates;
  for (const std::string& line : lines) {
    if (const std::vector<std::string> parts = report.groups(line); !parts.empty()) {
      candidates.append_range(split_at(parts[2], ','));
    } else if (mark.match(line) && !line.contains("\": false")) {
      candidates.push_back(line);
    }
  }
  return candidates;
}

}  // namespace

std::vector<CheckMark> failed_marks(std::string_view output) {
  constexpr std::size_t kMarksMax = 64;
  const std::vector<std::string> lines = split_at(output, '\n');
  std::vector<CheckMark> marks;
  const auto add = [&](const std::string& name, const std::string& line) {
    if (!name.empty() && marks.size() < kMarksMax &&
        !std::ranges::contains(marks, name, &CheckMark::name))
      marks.push_back({name, line});
  };
  for (const auto& [heading, code] : std::views::pairwise(lines)) {
    if (heading == "Failed example:" && code.starts_with("    "))
      add(code.substr(4), code);  // doctest
  }
  static const LogPattern item("^ *(-|\\*|•) +(.*)");
  bool is_in_list = false;  // Of failures, below a summary.
  for (const std::string& line : lines) {
    const std::vector<std::string> parts =
        is_in_list ? item.groups(line) : std::vector<std::string>();
    if (!parts.empty()) add(check_name(parts[2]), line);
    is_in_list = !parts.empty() || (line.ends_with(':') && is_summary(line));
  }
  const std::vector<std::string> candidates = candidate_lines(lines);
  for (const MarkForm& form : mark_forms()) {
    if (!marks.empty()) break;
    for (const std::string& line : candidates) {
      const std::string text = without_colors(line);
      const std::vector<std::string> parts = form.pattern.groups(text);
      if (!parts.empty() && marks.size() < kMarksMax && !is_summary(text) && !is_transient(text))
        add(check_name(parts[form.name_group]), line);
    }
  }
  return marks;
}

std::optional<std::string> unrepeated_failure(std::string_view output) {
  static const LogPattern emphatic("(✗|✘|✖|✕|❌).*FAIL"), expected("\\((as )?expected|optional");
  if (!output.contains("FAIL")) return std::nullopt;
  for (const CheckMark& mark : failed_marks(output)) {
    const std::string_view rest = output.substr(output.rfind(mark.line) + mark.line.size());
    if (emphatic.match(mark.line) && !is_failed_check(mark.line) && !expected.match(mark.line) &&
        !rest.contains(mark.name.substr(0, mark.name.find(" FAIL"))))
      return mark.name;
  }
  return std::nullopt;
}

bool is_summary(const std::string& line) {
  static const LogPattern failure("fail|error|problem|did not"), separators("[^a-z]+"),
      suite("([-a-z0-9_]+ ){1,3}(tests|checks|steps|suite) (have |has )?(failed|did not pass)"),
      details("[ (]see .*|(tests|\\(s\\)) failed: .*"),
      general(
          "^(|fatal|some|smoke|integration|(test|check|error|problem)s?|s|suite|result|overall|"
          "status|"
          "fail(ed|ures?)?|pass(ed)?|ok|ng|of|out|one|or|more|found|with)$");
  const std::string text = lower_case(line);
  return failure.match(text) &&
         std::ranges::all_of(
             split_at(
                 separators.replace_all(suite.replace_all(details.replace_all(text, ""), ""), " "),
                 ' '),
             [](const std::string& word) { return !!general.match(word); });
}

bool is_anonymous_check(const std::string& cause) {
  static const LogPattern general(
      "^(fail(ed)?|expected|want(ed)?|got|actual|received|found|but|was|to|be|not|equal|status|"
      "http|"
      "code|value|output|response|assert(ion)?|mismatch)$");
  return std::ranges::all_of(split_at(lower_case(cause), ' '),
                             [](const std::string& word) { return !!general.match(word); });
}

std::string last_heading(std::string_view output) {
  static const LogPattern heading("^ *(==|--|#|>>|\\*\\*|▶|→|\\[[0-9]|Test|TEST|Check|Step)");
  for (const std::string& line : split_at(output, '\n') | std::views::reverse) {
    const std::string text = without_colors(line);
    if (!heading.match(text) || text.contains("FAIL")) continue;
    if (std::string name = check_name(text); !name.empty()) return name;
  }
  return "";
}

}  // namespace ordeal::tools
