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
       {LogPattern("^ *(✗|✘|✖|✕|❌|\\[?(NG|FAIL|FAILED|not ok)]? ) *([^ ].*)"), 3},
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

// Returns the items of the lists below a line such as "Tests failed:".
std::vector<std::string> lines_below_summaries(const std::vector<std::string>& lines,
                                               const LogPattern& item) {
  std::vector<std::string> items;
  bool is_in_list = false;
  for (const std::string& line : lines) {
    const bool is_item = is_in_list && item.match(line);
    if (is_item) items.push_back(line);
    is_in_list = is_item || (line.ends_with(':') && is_summary(line));
  }
  return items;
}

}  // namespace

// The sources of marks are, in this order: doctest, mark_forms(), a list, and GitHub's annotations.
std::vector<CheckMark> failed_marks(std::string_view output) {
  constexpr std::size_t kMarksMax = 64;
  static const MarkForm item{LogPattern("^ *(-|\\*|•) +(.*)"), 2},
      annotation{LogPattern("^::error( .*)?::(.*)"), 2};
  const std::vector<std::string> lines = split_at(output, '\n'),
                                 candidates = candidate_lines(lines);
  std::vector<CheckMark> marks;
  const auto add = [&](const std::string& name, const std::string& line) {
    if (!name.empty() && lower_case(name) != "none" && marks.size() < kMarksMax &&
        !std::ranges::contains(marks, name, &CheckMark::name))
      marks.push_back({name, line});
  };
  const auto try_form = [&](const MarkForm& form, const std::vector<std::string>& texts) {
    if (!marks.empty()) return;
    for (const std::string& line : texts) {
      const std::string text = without_colors(line);
      const std::vector<std::string> parts = form.pattern.groups(text);
      if (!parts.empty() && marks.size() < kMarksMax && !is_summary(text) && !is_transient(text))
        add(check_name(parts[form.name_group]), line);
    }
  };
  for (const auto& [heading, code] : std::views::pairwise(lines)) {
    if (heading == "Failed example:" && code.starts_with("    ")) add(code.substr(4), code);
  }
  for (const MarkForm& form : mark_forms()) try_form(form, candidates);
  try_form(item, lines_below_summaries(lines, item.pattern));
  try_form(annotation, candidates);
  return marks;
}

std::optional<std::string> unrepeated_failure(std::string_view output) {
  static const LogPattern symbol("✗|✘|✖|✕|❌"),
      values("[Ee]xpected.* (got|but|actual)|[Gg]ot .* (expected|want)|[Ww]ant.* got"),
      harmless(
          "[ (](expected\\)?$|as expected|optional|waiting|retrying|will retry|trying "
          "again)|fail[a-z ]*[:=] "
          "*0$"),
      result("^FAIL(ED)? | FAIL(ED)?| ([Ee]xpected|[Gg]ot|[Ww]ant)( .*|$)"),
      unnamed("^([Ee]xpected|[Gg]ot|[Ww]ant)"),
      recovery(
          "✅|✔|✓|(^ *|[.:[] *| is( now)? )(ok|pass(ed)?|up|ready|healthy)($|[]!.:\r]| +\\()|^ "
          "*(ok|pass(ed)?) | (succeeded|recovered|passed)");
  if (!symbol.match(std::string(output))) return std::nullopt;
  const bool is_counted = counted_failures(split_at(output, '\n')) > 0;
  for (const CheckMark& mark : failed_marks(output)) {
    const std::string name = result.replace_all(mark.name, "");
    const bool has_values =
        values.match(mark.line) && !unnamed.match(name) && !reports_success(mark.line);
    if (!symbol.match(mark.line) || !(is_counted || has_values || mark.line.contains("FAIL")) ||
        is_failed_check(mark.line) || harmless.match(lower_case(mark.line)))
      continue;
    const auto repeats = [&](const std::string& line) {
      return recovery.match(lower_case(without_colors(line))) && line != mark.line &&
             !(symbol.match(line) && line.contains("FAIL")) && check_name(line).contains(name);
    };
    if (std::ranges::none_of(split_at(output.substr(output.rfind(mark.line)), '\n'), repeats))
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
