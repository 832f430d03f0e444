#include "tools/backends/servers/test_reports.hpp"

#include <algorithm>
#include <boost/property_tree/xml_parser.hpp>
#include <cstdlib>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <span>
#include <sstream>

#include "tools/backends/servers/script_failures.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using boost::property_tree::ptree;
using CaseResult = ReportedTest::Result;

std::string nested_name(const std::string& outer, const std::string& inner) {
  return outer.empty() || inner.empty() ? outer + inner : outer + " > " + inner;
}

std::string failure_details(const ptree& failure) {
  const std::string message = failure.get("<xmlattr>.message", "");
  return (message == failure.data() ? "" : message + '\n') + failure.data() + '\n';
}

// Node.js gives every test the class "test", and marks an expected failure as skipped too. Any
// other skipped test with a failure has really failed, for example in its tear-down.
ReportedTest junit_case(const ptree& element, const std::string& suite) {
  const std::string owner = element.get("<xmlattr>.classname", "");
  const std::string name = element.get("<xmlattr>.name", "");
  ReportedTest test{name.empty() ? kWholeSuite : name,
                    owner.empty() || owner == "test" ? suite : owner, CaseResult::passed};
  for (const auto& [tag, child] : element) {
    if (tag != "failure" && tag != "error") continue;
    test.result = CaseResult::failed;
    if (child.get("<xmlattr>.message", "").starts_with("failed on teardown"))
      test.name += kTeardownSuffix;
    test.details += failure_details(child);
  }
  const std::string reason = element.get("skipped.<xmlattr>.type", "");
  if (test.result == CaseResult::failed && reason != "todo") return test;
  const std::string status = element.get("<xmlattr>.status", "");
  if (element.count("skipped") != 0 || status == "notrun" || status == "disabled")
    test.result = CaseResult::skipped;
  return test;
}

// A test of GoogleTest goes on after a failed assertion, so it may have several failures.
void add_junit_case(const ptree& element, const std::string& suite, TestReport& report) {
  ReportedTest test = junit_case(element, suite);
  if (element.count("failure") < 2 || element.count("error") != 0)
    return report.cases.push_back(std::move(test));
  for (const auto& [tag, child] : element) {
    if (tag != "failure") continue;
    test.details = failure_details(child);
    report.cases.push_back(test);
  }
}

void add_junit_cases(const ptree& element, const std::string& suite, TestReport& report) {
  for (const auto& [tag, child] : element) {
    if (tag == "testcase") add_junit_case(child, suite, report);
    if (tag == "error" || tag == "failure")  // In the set-up or tear-down of the suite.
      report.cases.push_back({suite.empty() ? kWholeSuite : suite, "", CaseResult::failed,
                              junit_case(element, "").details});
    if (tag == "testsuites") add_junit_cases(child, suite, report);
    if (tag == "testsuite")
      add_junit_cases(child, nested_name(suite, child.get("<xmlattr>.name", "")), report);
  }
}

// In TAP, subtests precede their parent and are indented further.
struct IndentedCase : ReportedTest {
  std::size_t indent;
  bool has_own_error = false;
};

void add_indented(IndentedCase test, std::vector<IndentedCase>& cases) {
  bool counts = true;
  for (auto child = cases.rbegin(); child != cases.rend() && child->indent > test.indent; ++child) {
    child->indent = test.indent;
    child->suite = nested_name(test.name, child->suite);
    if (test.result == CaseResult::skipped) child->result = test.result;
    counts = counts && test.result == CaseResult::failed && child->result != CaseResult::failed;
  }
  if (counts || (test.has_own_error && test.result == CaseResult::failed))
    cases.push_back(std::move(test));
}

// Returns the YAML block at the start of the lines that follow a test, if there is one.
std::span<const std::string> yaml_block(std::span<const std::string> following) {
  if (following.empty() || !following.front().ends_with(" ---")) return {};
  return {following.begin(), std::ranges::find_if(following, [](const std::string& line) {
            return line.ends_with(" ...");
          })};
}

// Node.js states in the YAML block of a test whether only its subtests have failed.
bool has_own_error(std::span<const std::string> block) {
  for (const std::string& line : block) {
    if (line.contains(" failureType: ")) return !line.ends_with("'subtestsFailed'");
  }
  return false;
}

// tape reports each assertion as a test, often with a default name, below a comment with the name
// of the real test.
bool is_output_of_tape(const std::vector<std::string>& lines) {
  const auto is_total = [](const std::string& line) { return line.starts_with("# tests "); };
  return std::ranges::contains(lines, "TAP version 13") && std::ranges::any_of(lines, is_total) &&
         std::ranges::none_of(lines, [](const std::string& line) {
           return line.starts_with("# Subtest") || line.starts_with("# duration_ms");
         });
}

// Scripts often omit the plan and the numbers. Some print `ok - ` beside `FAIL:` lines instead.
bool is_handwritten_tap(const std::vector<std::string>& lines) {
  static const LogPattern failed("^not ok - "), passed("^ok - ");
  return has_match(lines, failed) ||
         (has_match(lines, passed) && std::ranges::none_of(lines, is_failed_check));
}

// A plan precedes or follows its tests, and an output may have several streams.
void check_tap_plans(const std::vector<std::string>& lines, TestReport& report) {
  static const LogPattern plan("^1\\.\\.([0-9]+) *(#|$)"), result("^(not )?ok( |$)"),
      bail_out("^ *Bail out!");
  std::uint64_t planned = 0, count = 0;
  for (const std::string& line : lines) {
    if (const auto size = plan.match(line)) planned += std::strtoull(size->c_str(), nullptr, 10);
    count += result.match(line).has_value();
    report.is_incomplete |= bail_out.match(line).has_value();
  }
  const auto is_header = [](const std::string& line) { return line.starts_with("TAP version "); };
  report.is_incomplete |=
      count < planned || (planned == 0 && count > 0 && std::ranges::any_of(lines, is_header));
}

}  // namespace

bool has_test(const std::vector<ReportedTest>& tests, const ReportedTest& wanted) {
  return std::ranges::any_of(tests, [&](const ReportedTest& test) {
    return test.name == wanted.name && test.suite == wanted.suite;
  });
}

bool is_name_of(const std::string& name, const std::string& part) {
  return name == part || name.ends_with("::" + part) || name.ends_with("› " + part) ||
         name.ends_with("> " + part);
}

bool has_match(const std::vector<std::string>& lines, const LogPattern& pattern) {
  return std::ranges::any_of(lines, [&](const auto& line) { return !!pattern.match(line); });
}

ReportedTest unittest_case(const std::string& name, const std::string& path) {
  return {name, path.ends_with('.' + name) ? path.substr(0, path.rfind('.')) : path};
}

bool is_report_name(const std::string& path) {
  return path.ends_with(".xml") || path.ends_with(".tap");
}

std::string without_colors(std::string line) {
  for (std::size_t at = 0; (at = line.find("\x1b[", at)) != std::string::npos;) {
    const std::size_t last = line.find_first_not_of("0123456789;?", at + 2);
    line.erase(at, last == std::string::npos ? last : last + 1 - at);
  }
  if (line.ends_with('\r')) line.pop_back();
  return line;
}

std::string without_json_escapes(const std::string& text) {
  const auto value = nlohmann::json::parse('"' + text + '"', nullptr, false);
  if (!value.is_string()) return text;
  const auto& decoded = value.get_ref<const std::string&>();
  return std::ranges::any_of(decoded, [](char c) { return c >= 0 && c < ' '; }) ? text : decoded;
}

std::vector<std::string> visible_lines(std::string_view text) {
  std::vector<std::string> lines;
  for (const std::string& raw : split_at(text, '\n')) {
    std::string line = without_colors(raw);
    if (line.find_first_not_of(" \t") != std::string::npos) lines.push_back(std::move(line));
  }
  return lines;
}

void append_output(std::string& output, std::string_view bytes) {
  constexpr std::size_t kBytesMax = 16 << 20;
  if (output.size() > kBytesMax) output.erase(0, kBytesMax / 2);
  output += bytes;
}

bool resembles_data(const std::string& text) {
  static const LogPattern syntax("^[]{}[\"'<0-9]|^at |[,.{[]$|: |=|[0-9]:[0-9]");
  return syntax.match(text).has_value();
}

bool has_word(const std::string& line, const std::string& word) {
  const std::string padded = ' ' + line + ' ';
  for (std::size_t at = 0; !word.empty() && (at = padded.find(word, at + 1)) != padded.npos;) {
    if (!is_word_character(padded[at - 1], "_") &&
        !is_word_character(padded[at + word.size()], "_"))
      return true;
  }
  return false;
}

void read_junit(const std::string& text, TestReport& report) {
  const std::size_t begin = text.find("<testsuite");
  if (begin == text.npos) return;
  const std::size_t last = text.rfind("</testsuite");
  std::istringstream stream(
      text.substr(begin, text.find('>', last == text.npos ? begin : last) + 1 - begin));
  ptree document;
  try {
    boost::property_tree::read_xml(stream, document);
  } catch (const boost::property_tree::xml_parser_error&) {
    // Another copy of the command may be writing the file, so only a failure in it counts.
    report.is_incomplete |=
        text.find("<failure", begin) != text.npos || text.find("<error", begin) != text.npos;
    return;
  }
  const std::size_t first = report.cases.size();
  add_junit_cases(document, "", report);
  // The report of --gtest_list_tests has only the locations of the tests. A build may cause one.
  const auto has = [&](const char* part) { return text.find(part, begin) != text.npos; };
  const bool is_list = has(" line=") && !has(" time=") && !has(" classname=") && !has("<failure");
  for (std::size_t i = first; is_list && i < report.cases.size(); ++i)
    report.cases[i].result = CaseResult::skipped;
  report.is_present |= !is_list;
}

void read_tap(const std::vector<std::string>& lines, TestReport& report) {
  static const LogPattern numbered("^( *)(ok|not ok) ([0-9]+)( -)?( (.*))?$"),
      unnumbered("^( *)(ok|not ok)()( -)?( ([^\t]*))?$"),
      spec("^( *)(✔|✖|﹣|▶)()()( (.+)) \\([0-9.]+ms\\)( #.*)?$"),
      directive("(^|[^\\])# *([Ss][Kk][Ii][Pp]|[Tt][Oo][Dd][Oo])"),
      comment("(^| +)# .*| in [0-9]+ms$"), header("^(TAP version |1\\.\\.[0-9]+ *(#|$))"),
      number("[0-9]+"), values("( \\(|[:,] )(expected|got|want(ed)?)[ :].*");
  const bool is_declared =
      std::ranges::any_of(lines, [](auto& line) { return !!header.match(line); });
  const bool has_no_plan = !is_declared && is_handwritten_tap(lines);
  const bool has_headings = is_output_of_tape(lines);
  std::string heading;
  std::vector<IndentedCase> cases;
  const std::string* block_end = lines.data();
  for (const std::string& line : lines) {
    if (&line < block_end) continue;
    if (has_headings && line.starts_with("# ")) heading = number.replace_all(line.substr(2), "N");
    std::vector<std::string> parts = numbered.groups(line);
    const bool is_handwritten = parts.empty() && has_no_plan && line.contains("ok - ");
    if (is_handwritten) parts = unnumbered.groups(values.replace_all(line, ""));
    if (parts.empty() && is_declared) parts = unnumbered.groups(line);
    if (parts.empty() && !is_declared) parts = spec.groups(line);
    if (parts.empty()) continue;
    const std::string name = comment.replace_all(parts[6], ""), &mark = parts[2];
    const CaseResult result = mark == "﹣" || directive.match(line) ? CaseResult::skipped
                              : mark == "not ok" || mark == "✖"     ? CaseResult::failed
                                                                    : CaseResult::passed;
    // The `spec` format repeats the failures at its end.
    const auto is_same = [&](const ReportedTest& each) {
      return each.name == name && each.result == result;
    };
    if (line.starts_with("✖") && std::ranges::any_of(cases, is_same)) continue;
    const std::span block = yaml_block({&line + 1, lines.data() + lines.size()});
    // A block that is cut short must not hide the results of a later run.
    const auto is_indented = [&](const std::string& each) {
      return each.find_first_not_of(' ') > parts[1].size();
    };
    if (!block.empty() && std::to_address(block.end()) != lines.data() + lines.size() &&
        std::ranges::all_of(block, is_indented))
      block_end = std::to_address(block.end());
    const std::string details =
        has_headings ? joined(std::vector(block.begin(), block.end()), "\n") : "";
    add_indented({{name.empty() ? "test " + parts[3] : name, heading, result, details},
                  parts[1].size(),
                  has_own_error(block)},
                 cases);
  }
  report.is_present |= is_declared || !cases.empty();
  report.cases.insert(report.cases.end(), cases.begin(), cases.end());
  check_tap_plans(lines, report);
}

// Only the summary shows whether a test has failed for good, because of `--repeat until-pass`.
void read_ctest(const std::vector<std::string>& lines, TestReport& report) {
  static const LogPattern outcome(
      "^ *([0-9]+/[0-9]+ )?Test +#[0-9]+: (.*[^ ]) \\.+( +Passed|\\*\\*\\*Skipped|\\*\\*\\*Not Run "
      "\\(Disabled\\)) "),
      failure("^\t *[0-9]+ - (.*) \\([^()]+\\)"),
      unrun("Test +#[0-9]+: (.*[^ ]) \\.+\\*\\*\\*Not Run  ");
  bool is_in_summary = false, has_failed_fixture = false;
  std::set<std::string> dependents;  // The tests whose fixtures have failed.
  for (const std::string& line : lines) {
    if (const auto name = unrun.match(line); name && has_failed_fixture) dependents.insert(*name);
    has_failed_fixture = line.starts_with("Failed test dependencies: ");
    if (const std::vector<std::string> parts = outcome.groups(line); !parts.empty()) {
      report.cases.push_back(
          {parts[2], "", parts[3].ends_with("Passed") ? CaseResult::passed : CaseResult::skipped});
      report.is_present = true;
    }
    const std::optional<std::string> failed = is_in_summary ? failure.match(line) : std::nullopt;
    if (failed) {
      report.cases.push_back(
          {*failed, "", dependents.contains(*failed) ? CaseResult::skipped : CaseResult::failed});
    }
    is_in_summary = failed || line == "The following tests FAILED:";
  }
}

bool has_ctest_passed(const std::vector<std::string>& lines) {
  const auto count = [&](const char* start) {
    return std::ranges::count_if(lines, [&](auto& line) { return line.starts_with(start); });
  };
  return count("Test project ") > 0 && count("Test project ") == count("100% tests passed");
}

bool has_go_package_passed(const std::vector<std::string>& lines) {
  static const LogPattern summary("^ok +\t.*[0-9]s($|\t)");
  return has_match(lines, summary);
}

void read_go_tests(const std::vector<std::string>& lines, TestReport& report) {
  static const LogPattern outcome("^(\\{.*\"Output\":\")? *--- (PASS|FAIL|SKIP): ([^ ]+)"),
      // A test's output may lack its final line break. Messages of t.Log are indented.
      glued("^([^ ].*)--- (PASS|FAIL|SKIP): ([^ ]+) \\([0-9.]+s\\)(\\\\n\"})?$");
  std::vector<ReportedTest> cases;
  for (const std::string& line : lines) {
    if (!line.contains("--- ")) continue;
    std::vector<std::string> parts = outcome.groups(line);
    if (parts.empty() && !line.contains("\"Output\":\" ")) parts = glued.groups(line);
    if (parts.empty()) continue;
    cases.push_back({line.starts_with('{') ? without_json_escapes(parts[3]) : parts[3], "",
                     parts[2] == "PASS"   ? CaseResult::passed
                     : parts[2] == "FAIL" ? CaseResult::failed
                                          : CaseResult::skipped});
  }
  std::map<std::string, bool> parents;  // True if a subtest has failed.
  for (const ReportedTest& test : cases) {
    for (std::size_t end = 0; (end = test.name.find('/', end + 1)) != test.name.npos;)
      parents[test.name.substr(0, end)] |= test.result == CaseResult::failed;
  }
  for (const ReportedTest& test : cases) {
    const auto parent = parents.find(test.name);
    if (parent == parents.end() || (test.result == CaseResult::failed && !parent->second))
      report.cases.push_back(test);
  }
  report.is_present |= !cases.empty();
}

}  // namespace ordeal::tools
