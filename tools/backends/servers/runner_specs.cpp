#include "tools/backends/servers/runner_specs.hpp"

#include <algorithm>

#include "tools/backends/servers/javascript_runners.hpp"
#include "tools/backends/servers/test_endings.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

constexpr std::string_view kPytest = "/_pytest/",
                           kRspecFormatter = "/rspec/core/formatters/base_text",
                           kMinitestReporters = "/minitest/reporters",
                           kMochaWorker = "/mocha/lib/nodejs/worker",
                           kMochaPool = "/mocha/lib/nodejs/parallel-buffered-runner";
// With options for Node.js, the first of these only starts another process.
constexpr std::string_view kMochaLauncher = "/mocha/bin/mocha", kMochaCli = "/mocha/lib/cli/cli.js";
// The processes that run the tests load these.
constexpr std::string_view kJestCircus = "/jest-circus/build/",
                           kJestJasmine = "/jest-jasmine2/build/",
                           kVitestWorker = "/vitest/dist/worker";

bool is_unittest_quiet(const RunnerFacts& facts) {
  static const LogPattern option(" (-[bcf]*q[bcf]*|--quiet|(-v|--verbosity)[ =]?0) "),
      call("verbosity *= *0");
  const auto is_quiet_script = [&](const std::string& argument) {
    return argument.ends_with(".py") && call.match(facts.read_file(argument).value_or(""));
  };
  const Lines& arguments = facts.program.arguments;
  const std::string line = joined(arguments, " ") + ' ';
  // Many other programs import unittest.
  return !facts.is_nested && !facts.libraries.contains(kPytest) && line.find("test") != line.npos &&
         (option.match(line) || std::ranges::any_of(arguments, is_quiet_script));
}

// A formatter that writes to a file replaces the one on the standard output.
bool is_rspec_quiet(const RunnerFacts& facts) {
  static const LogPattern progress("^\n|(^|\n)([.*F]+(\n|$)|\n)");
  return !facts.libraries.contains(kRspecFormatter) ||
         (facts.has_created_file && !progress.match(without_colors(facts.output)));
}

// The reporters of the gem minitest-reporters do not flush their output.
bool is_minitest_quiet(const RunnerFacts& facts) {
  return facts.libraries.contains(kMinitestReporters);
}

// The reporters `spec`, `list` and `dot` begin with an empty line. So do those that draw a picture,
// but these move the cursor. With --parallel, the results of a file arrive at its end.
bool is_mocha_quiet(const RunnerFacts& facts) {
  static const LogPattern progress("(^|\n)(\n|(not )?ok [0-9]|\\[\"start\",)"),
      drawing("\x1b\\[[0-9]*[JAD]");
  if (facts.libraries.contains(kMochaWorker) ||
      (facts.libraries.contains(kMochaLauncher) && !facts.libraries.contains(kMochaCli)))
    return false;
  return facts.libraries.contains(kMochaPool) || !progress.match(facts.output) ||
         drawing.match(facts.output);
}

// Jest and Vitest report the tests of a file at its end.
bool has_jest_begun(const RunnerFacts& facts) {
  return facts.command_libraries.contains(kJestCircus) ||
         facts.command_libraries.contains(kJestJasmine);
}

bool has_vitest_begun(const RunnerFacts& facts) {
  return facts.command_libraries.contains(kVitestWorker);
}

// Go reports the subtests of a test at its end. Only the verbose output shows whether any has run.
bool is_go_quiet(const RunnerFacts& facts) {
  static const LogPattern start("=== RUN +([^/ ]+/[^ ]+)$"), outcome("--- [A-Z]+: ([^ ]+)");
  if (facts.is_nested) return false;  // A test may run its own program as a helper.
  std::set<std::string> pending;
  std::string current;
  for (const std::string& line : visible_lines(facts.output)) {
    if (const auto name = start.match(line)) {
      if (!current.empty() && !name->starts_with(current + '/')) pending.insert(current);
      current = *name;
    } else if (const auto ended = outcome.match(line)) {
      pending.erase(*ended);
      if (*ended == current) current.clear();
    }
  }
  return !pending.empty() || facts.output.find("=== RUN ") == facts.output.npos;
}

// `node --test` reports its files in order, even if they run at once.
bool is_node_quiet(const RunnerFacts& facts) {
  static const LogPattern reporter("--test-reporter[= \n]"),
      progress("(^|\n) *((not )?ok [0-9]|✔|✖|▶|TAP version|[.X]+(\n|$))");
  const std::string options =
      joined(facts.program.arguments, "\n") + '\n' + joined(facts.program.environment, "\n");
  return facts.has_concurrent_children ||
         (reporter.match(options) && !progress.match(without_colors(facts.output)));
}

void read_mocha_events(const Lines& lines, TestReport& report) {
  read_tap(lines, report);
  read_mocha_json(lines, report);
}

bool is_go_test(const sim::process::ExecutedProgram& program) {
  return program.name.ends_with(".test") ||
         (program.arguments.size() > 1 && program.arguments[1].starts_with("-test."));
}

}  // namespace

std::span<const RunnerSpec> runner_specs() {
  constexpr const char* kNever = "^$";
  static const RunnerSpec specs[] = {
      {{kPytest},
       LogPattern("(^|[]a-z0-9 .,:)\n])[FE]((" + std::string(kPytestPosition) + ")\n?)?$"),
       LogPattern("^=+ (FAILURES|ERRORS|short test summary)|^(=+ )?[0-9]+ "
                  "x?(passed|failed|errors?|skipped)(, [0-9]+ [a-z ]+)* in [0-9.]+ ?s")},
      {{"/unittest/__"},
       LogPattern("^[FE]$"),
       LogPattern("^Ran [0-9]+ tests? in "),
       is_unittest_quiet},
      {{"/rspec/core/"},
       LogPattern("^F$| \\(FAILED - [0-9]+\\)\n?$"),
       LogPattern("^[0-9]+ examples?, [0-9]+ failure"),
       is_rspec_quiet},
      {{"/lib/minitest"},
       LogPattern("(^|\n)[FE]$"),
       LogPattern("^[0-9]+ (runs|tests), [0-9]+ assertions"),
       is_minitest_quiet},
      {.libraries = {"/TAP/Harness.pm"},
       .mark = LogPattern("^Dubious, test returned |^Failed [0-9]+/[0-9]+ subtests"),
       .summary = LogPattern("^Test Summary Report$|^Result: "),
       .writes_tap = true},
      // A Perl test file has neither marks nor a summary; its TAP lists the failures.
      {.libraries = {"/Test2/API.pm"},
       .mark = LogPattern(kNever),
       .summary = LogPattern(kNever),
       .writes_tap = true},
      {{"/@jest/core/build/"},
       LogPattern(kNever),
       LogPattern("^Test Suites: |^No tests found"),
       has_jest_begun},
      // The reporters `default`, `verbose` and `dot`.
      {{"/vitest/dist/cli.js", "/vitest/dist/node.js"},
       LogPattern("^ ❯ .*\\([0-9]+ tests?[ )]|^ +× [^\n]+ > |^[·*-]*x[·*x-]*$"),
       LogPattern("^ *Test Files |^</testsuites>|^1\\.\\.[0-9]"),
       has_vitest_begun},
      // The reporters `spec` and `list` number the failures, and `dot` prints `!`.
      {{"/mocha/lib/reporters/"},
       LogPattern("^  +[0-9]+\\) [^\n]*\n$|^!$"),
       LogPattern(
           "^  [0-9]+ passing( \\(|$)|^  \"stats\": [{]|^<testsuite |^# tests |^\\[\"end\","),
       is_mocha_quiet,
       read_mocha_events,
       true},
      // Its parent reports the results.
      {{kMochaWorker}, LogPattern(kNever), LogPattern("^")}};
  return specs;
}

const std::vector<std::string_view>& runner_libraries() {
  static const auto libraries = [] {
    std::vector all = {kMochaLauncher, kMochaCli,   kRspecFormatter, kMinitestReporters,
                       kMochaPool,     kJestCircus, kJestJasmine,    kVitestWorker};
    for (const RunnerSpec& spec : runner_specs())
      all.insert(all.end(), spec.libraries.begin(), spec.libraries.end());
    return all;
  }();
  return libraries;
}

const RunnerSpec* builtin_runner(const sim::process::ExecutedProgram& program) {
  // The marks are those of the reporter `dot`.
  static const RunnerSpec node{{},
                               LogPattern("^X$"),
                               LogPattern("^Failed tests:$|^(ℹ|#|\t<!--) tests [0-9]"),
                               is_node_quiet,
                               read_tap};
  static const RunnerSpec go{
      {}, LogPattern("^$"), LogPattern("^\x16?(PASS|FAIL)$"), is_go_quiet, read_go_tests};
  const auto is_test_option = [](const std::string& each) {
    return each == "--test" || each.starts_with("--test-reporter");
  };
  if (program.name == "node" && std::ranges::any_of(program.arguments, is_test_option))
    return &node;
  return is_go_test(program) ? &go : nullptr;
}

bool is_runner_command(const sim::process::ExecutedProgram& program) {
  static const LogPattern interpreter("^(python|node|ruby)"),
      command(
          "^[^\n]*\n(-[^\n]*\n)*([^\n]*/)?(py\\.?test|unittest|jest|_?mocha|vitest|rspec)"
          "(\\.m?js)?\n");
  return builtin_runner(program) != nullptr ||
         (interpreter.match(program.name) && command.match(joined(program.arguments, "\n") + '\n'));
}

bool ends_with_passing_summary(std::string_view output) {
  static const LogPattern summary(
      "^(=+ )?[0-9]+ [a-z]+(, [0-9]+ [a-z ]+)* in [0-9.]+ ?s|^(OK|FAILED)( \\(.*)?$|"  // Python
      "^Tests: +[0-9]| Tests  [0-9]|^  [0-9]+ (passing|failing)|^(ℹ|#) fail [0-9]|"    // JavaScript
      "^[0-9]+ examples?, [0-9]+ failure|^(PASS|FAIL)$"),                              // RSpec, Go
      failure("[1-9][0-9]* (failed|failing|failure|error)|FAIL|fail [1-9]");
  const Lines lines = visible_lines(output);
  const auto last = std::find_if(lines.rbegin(), lines.rend(),
                                 [](const std::string& line) { return !!summary.match(line); });
  return last != lines.rend() && !failure.match(*last);
}

}  // namespace ordeal::tools
