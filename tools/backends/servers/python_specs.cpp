// Describes pytest and unittest; see runner_specs.hpp.

#include <algorithm>

#include "tools/backends/servers/fail_fast.hpp"
#include "tools/backends/servers/runner_specs.hpp"
#include "tools/backends/servers/test_endings.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

constexpr std::string_view kPytest = "/_pytest/", kDjango = "/django/core/management/__",
                           kDjangoTests = "/django/test/__";

bool is_pytest_dry_run(const RunnerFacts& facts) {
  static const LogPattern option(" --setup-?(plan|only) "),
      setting("(^|\n)addopts[^#\n]*(\n[ \t][^#\n]*)*--setup-?(plan|only)");
  return option.match(options_of(facts.program, "PYTEST_ADDOPTS")) ||
         setting.match(
             contents_of(facts, {"pytest.ini", "pyproject.toml", "setup.cfg", "tox.ini"}));
}

// The quietest format ends with its line of marks, but writes the report of request_test_report().
bool has_pytest_begun_run(const RunnerFacts& facts) {
  static const LogPattern last_mark("[].sxX]\n");
  if (runner_of_command(facts.program) == nullptr) return false;  // Other programs load it too.
  if (facts.output.empty()) return facts.is_observed;
  if (!facts.has_written_dot || facts.output.contains("[100%]")) return false;
  return !facts.output.ends_with('\n') || !last_mark.match(without_colors(facts.output)) ||
         options_of(facts.program, "PYTEST_ADDOPTS").find(kPytestReports) != std::string::npos;
}

// Many other programs import unittest, and may print dots.
bool has_unittest_begun_run(const RunnerFacts& facts) {
  static const LogPattern test("(^|\n)test[^ \n]* \\([^ \n]*\\)(\n[^\n]*)? \\.\\.\\. "),
      call(
          "(^|\n)[^#\n]*(unittest\\.main\\(\\)|unittest\\.main\\((verbosity|failfast|buffer)|"
          "TextTestRunner\\(\\))"),
      selection("^(-[bcf]+|[A-Z][A-Za-z0-9_.]*)$"), django("(manage\\.py|django(-admin)?)\ntest\n");
  const Lines& arguments = facts.program.arguments;
  if (facts.libraries.contains(kPytest) || arguments.empty()) return false;
  if (test.match(facts.output)) return true;
  const bool has_begun = facts.output.empty() ? facts.is_observed : facts.has_written_dot;
  if (runner_of_command(facts.program) != nullptr)
    return has_begun || (!facts.output.empty() && !facts.output.starts_with("usage: "));
  // The settings may exit before Django loads its tests. A project may replace this command by one
  // that starts another runner.
  if (django.match(joined(arguments, "\n") + '\n'))
    return has_begun || (facts.is_observed && facts.libraries.contains(kDjango) &&
                         !facts.libraries.contains(kDjangoTests) && !facts.has_children &&
                         !facts.output.contains("usage: "));
  // With a word such as "worker", the script may do something else than run its tests.
  std::string script = main_script(arguments);
  if (script.empty() && facts.has_written_dot && arguments.back().ends_with(".py"))
    script = arguments.back();  // A module such as `coverage` runs it.
  return has_begun && !script.empty() &&
         (facts.has_written_dot || arguments.back() == script ||
          selection.match(arguments.back())) &&
         call.match(contents_of(facts, {script}));
}

bool does_unittest_withhold(const RunnerFacts& facts) {
  static const LogPattern option(" (-[bcf]*q[bcf]*|--quiet|(-v|--verbosity)[ =]?0) "),
      call("verbosity *= *0");
  const auto is_quiet_script = [&](const std::string& argument) {
    return argument.ends_with(".py") && call.match(facts.read_file(argument).value_or(""));
  };
  const Lines& arguments = facts.program.arguments;
  const std::string line = joined(arguments, " ") + ' ';
  // Many other programs import unittest.
  return !facts.is_nested && !facts.libraries.contains(kPytest) && line.contains("test") &&
         (option.match(line) || std::ranges::any_of(arguments, is_quiet_script));
}

}  // namespace

const RunnerSpec& pytest_spec() {
  static const RunnerSpec spec{
      .command = "pytest",
      .libraries = {kPytest},
      .mark = LogPattern("(^|[]a-z0-9 .,:)\n])[FE]((" + std::string(kPytestPosition) + ")\n?)?$"),
      .summary = LogPattern("^=+ (FAILURES|ERRORS|short test summary)|^(=+ )?[0-9]+ "
                            "x?(passed|failed|errors?|skipped)(, [0-9]+ [a-z ]+)* in [0-9.]+ ?s"),
      .has_begun_run = has_pytest_begun_run,
      .is_dry_run = is_pytest_dry_run};
  return spec;
}

const RunnerSpec& unittest_spec() {
  static const RunnerSpec spec{.command = "unittest",
                               .libraries = {"/unittest/__", kDjango},
                               .mode_libraries = {kDjangoTests},
                               .mark = LogPattern("^[FE]$"),
                               .summary = LogPattern("^Ran [0-9]+ tests? in "),
                               .has_begun_run = has_unittest_begun_run,
                               .withholds_results = does_unittest_withhold};
  return spec;
}

}  // namespace ordeal::tools
