#include "tools/backends/servers/runner_specs.hpp"

#include <algorithm>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "tools/backends/servers/declared_tests.hpp"
#include "tools/backends/servers/fail_fast.hpp"
#include "tools/backends/servers/javascript_runners.hpp"
#include "tools/backends/servers/ruby_runners.hpp"
#include "tools/backends/servers/test_endings.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

constexpr std::string_view kPytest = "/_pytest/",
                           kRspecFormatter = "/rspec/core/formatters/base_formatter",
                           kRspecTextFormatter = "/rspec/core/formatters/base_text",
                           kRspecProgress = "/rspec/core/formatters/progress_formatter",
                           kRspecDocumentation = "/rspec/core/formatters/documentation_formatter",
                           kMinitestAutorun = "/minitest/autorun",
                           kMinitestReporters = "/minitest/reporters",
                           kMochaWorker = "/mocha/lib/nodejs/worker",
                           kMochaPool = "/mocha/lib/nodejs/parallel-buffered-runner";
// With options for Node.js, the first of these only starts another process.
constexpr std::string_view kMochaLauncher = "/mocha/bin/mocha", kMochaCli = "/mocha/lib/cli/cli.js";
constexpr std::string_view kMochaConfiguration = "/.mocharc";
// The names of most reporters outside Mocha contain one of these.
constexpr std::string_view kOtherReporters[] = {"-reporter", "_reporter", "Reporter", "/reporter."};
// The processes that run the tests load these.
constexpr std::string_view kJestCircus = "/jest-circus/build/",
                           kJestJasmine = "/jest-jasmine2/build/",
                           kVitestWorker = "/vitest/dist/worker";

// Returns the arguments of `program` and the options in its `variable`, each between spaces.
std::string options_of(const sim::process::ExecutedProgram& program, const std::string& variable) {
  std::string options = " ";
  for (const std::string& each : program.environment) {
    if (each.starts_with(variable + '=')) options += each.substr(variable.size() + 1) + ' ';
  }
  return options + joined(program.arguments, " ") + ' ';
}

std::string contents_of(const RunnerFacts& facts, const Lines& paths) {
  return joined(paths, "",
                [&](const std::string& path) { return facts.read_file(path).value_or("") + '\n'; });
}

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
  if (!facts.has_written_dot || facts.output.find("[100%]") != facts.output.npos) return false;
  return !facts.output.ends_with('\n') || !last_mark.match(without_colors(facts.output)) ||
         options_of(facts.program, "PYTEST_ADDOPTS").find(kPytestReports) != std::string::npos;
}

// Many other programs import unittest, and may print dots.
bool has_unittest_begun_run(const RunnerFacts& facts) {
  static const LogPattern test("(^|\n)test[^ \n]* \\([^ \n]*\\)(\n[^\n]*)? \\.\\.\\. "),
      call(
          "(^|\n)[^#\n]*(unittest\\.main\\(\\)|unittest\\.main\\((verbosity|failfast|buffer)|"
          "TextTestRunner\\(\\))"),
      selection("^(-[bcf]+|[A-Z][A-Za-z0-9_.]*)$"), django("manage\\.py\ntest\n");
  const Lines& arguments = facts.program.arguments;
  if (facts.libraries.contains(kPytest) || arguments.empty()) return false;
  if (test.match(facts.output)) return true;
  const bool has_begun = facts.output.empty() ? facts.is_observed : facts.has_written_dot;
  if (runner_of_command(facts.program) != nullptr)
    return has_begun || (!facts.output.empty() && !facts.output.starts_with("usage: "));
  if (django.match(joined(arguments, "\n") + '\n')) return has_begun;
  // With a word such as "worker", the script may do something else than run its tests.
  const std::string script = main_script(arguments);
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
  return !facts.is_nested && !facts.libraries.contains(kPytest) && line.find("test") != line.npos &&
         (option.match(line) || std::ranges::any_of(arguments, is_quiet_script));
}

// A formatter that writes to a file replaces the one on the standard output. The format
// `documentation` begins with an empty line. Rake loads RSpec too, but no formatter.
bool does_rspec_withhold(const RunnerFacts& facts) {
  const bool has_progress =
      facts.has_written_dot || ('\n' + facts.output).find("\n\n") != std::string::npos;
  if (facts.libraries.contains(kRspecTextFormatter)) return facts.has_created_file && !has_progress;
  return facts.libraries.contains(kRspecFormatter);
}

bool has_rspec_begun_run(const RunnerFacts& facts) {
  return (facts.libraries.contains(kRspecProgress) ||
          facts.libraries.contains(kRspecDocumentation)) &&
         !does_rspec_withhold(facts) && (facts.is_observed || !facts.output.empty());
}

// RSpec prints its summary even if an example exits, and counts that example.
bool has_rspec_lost_test(const RunnerFacts& facts) {
  const bool is_outline = facts.libraries.contains(kRspecDocumentation);
  if (is_outline == facts.libraries.contains(kRspecProgress)) return false;
  const std::string output = without_colors(facts.output);
  const std::uint64_t shown = is_outline ? count_possible_examples(output) : facts.possible_marks;
  return (shown > 0 || !facts.has_created_file) &&
         output.find('\n' + std::to_string(shown + 1) + " example") != output.npos;
}

bool is_rspec_dry_run(const RunnerFacts& facts) {
  static const LogPattern option("(^|\n)([^#\n]* )?--dry-run[ \n]");
  return option
      .match(options_of(facts.program, "SPEC_OPTS") + '\n' +
             contents_of(facts, {".rspec", ".rspec-local"}))
      .has_value();
}

// Minitest flushes its heading with the first mark.
bool has_minitest_begun_run(const RunnerFacts& facts) {
  if (facts.output.empty())
    return facts.is_observed && !facts.has_created_file &&
           facts.libraries.contains(kMinitestAutorun);
  return facts.output.find("\n# Running:\n") != facts.output.npos;
}

bool is_mocha_reporting(const RunnerFacts& facts) {
  return !facts.libraries.contains(kMochaWorker) &&
         (!facts.libraries.contains(kMochaLauncher) || facts.libraries.contains(kMochaCli));
}

nlohmann::json mocha_options_in_package(const RunnerFacts& facts) {
  const auto package = nlohmann::json::parse(contents_of(facts, {"package.json"}), nullptr, false);
  return package.contains("mocha") && package["mocha"].is_object() ? package["mocha"]
                                                                   : nlohmann::json::object();
}

bool is_mocha_dry_run(const RunnerFacts& facts) {
  static const LogPattern option(" --dry-run(=true)? "),
      setting("(^|\n)[^#/\n]*dry(-r|R)un[\"']? *: *true");
  return option.match(options_of(facts.program, "MOCHA_OPTIONS")) ||
         setting.match(mocha_options_in_package(facts).dump(0) + '\n' +
                       contents_of(facts, {".mocharc.cjs", ".mocharc.js", ".mocharc.yaml",
                                           ".mocharc.yml", ".mocharc.jsonc", ".mocharc.json"}));
}

// A configuration file may compute the name of the reporter.
bool has_mocha_begun_run(const RunnerFacts& facts) {
  static const LogPattern last_choice("^.* (-R|--reporter)[= ]*([^- ][^ ]*)"),
      on_terminal("^(spec|dot|list|min|progress|nyan|landing|tap|json-stream)$"),
      no_run(" (-h|--help|-V|--version|--list-[a-z]+|init) ");
  const std::string settings = options_of(facts.program, "MOCHA_OPTIONS");
  if (!facts.libraries.contains(kMochaCli) || !is_mocha_reporting(facts) ||
      no_run.match(settings) || (facts.output.empty() && !facts.is_observed))
    return false;
  const bool has_configuration =
      facts.libraries.contains(kMochaConfiguration) || settings.find(" --config") != settings.npos;
  const Lines parts = last_choice.groups(settings);
  const nlohmann::json in_package = mocha_options_in_package(facts)["reporter"];
  std::string reporter = parts.empty() ? "" : parts[2];
  if (parts.empty() && !has_configuration && in_package.is_string())
    reporter = in_package.get<std::string>();
  if (!reporter.empty())
    return on_terminal.match(reporter) || (reporter == "json" && !facts.has_created_file);
  const auto is_loaded = [&](std::string_view each) { return facts.libraries.contains(each); };
  return (!has_configuration || facts.has_written_empty_line) &&
         std::ranges::none_of(kOtherReporters, is_loaded);
}

// TestMain may exit without running the tests, and a test may run its own program as a helper.
bool has_go_begun_run(const RunnerFacts& facts) {
  return !facts.is_nested && facts.output.find("=== RUN ") != facts.output.npos;
}

// The reporters of the gem minitest-reporters do not flush their output.
bool does_minitest_withhold(const RunnerFacts& facts) {
  return facts.libraries.contains(kMinitestReporters);
}

// The reporters `spec`, `list` and `dot` begin with an empty line. So do those that draw a picture,
// but these move the cursor. With --parallel, the results of a file arrive at its end.
bool does_mocha_withhold(const RunnerFacts& facts) {
  static const LogPattern progress("(^|\n)(\n|(not )?ok [0-9]|\\[\"start\",)"),
      drawing("\x1b\\[[0-9]*[JAD]");
  if (!is_mocha_reporting(facts)) return false;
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
bool does_go_withhold(const RunnerFacts& facts) {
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
bool does_node_withhold(const RunnerFacts& facts) {
  static const LogPattern reporter("--test-reporter[= \n]"),
      progress("(^|\n) *((not )?ok [0-9]|✔|✖|▶|TAP version|[.X]+(\n|$))");
  return facts.has_concurrent_children ||
         (reporter.match(options_of(facts.program, "NODE_OPTIONS")) &&
          !progress.match(without_colors(facts.output)));
}

// Returns the constant titles of the outermost tests and suites in a file that uses node:test.
std::set<std::string> outermost_node_titles(const std::string& path, const std::string& source) {
  std::set<std::string> titles;
  if (source.find("node:test") == source.npos) return titles;
  for (const TestPath& test : declared_tests({{path, source}}, false).tests) {
    const std::string& title = test.suites.empty() ? test.title : test.suites.front();
    // TAP escapes `#`. The call excludes other escapes, and helpers that are named like tests.
    static const LogPattern plain("^[A-Za-z0-9]([A-Za-z0-9 _.,:/'-]*[A-Za-z0-9])?$");
    if (plain.match(title) &&
        LogPattern("(test|it|describe|suite)\\([ \n]*[\"'`]" + title + "[\"'`]").match(source))
      titles.insert(title);
  }
  return titles;
}

// Node.js reports only the tests of a file that end before it exits. Newer versions also omit those
// that a filter excludes.
bool has_node_lost_test(const RunnerFacts& facts) {
  static const LogPattern filter("--test-(only|(name|skip)-pattern|reporter-destination)"),
      result("(^(not )?ok [0-9]+ -|✔|✖|﹣|▶) (.*)"), suffix("( \\([0-9.]+ms\\))?( #.*)?$");
  std::multiset<std::string> reported;
  for (const std::string& line : visible_lines(facts.output)) {
    const Lines parts = result.groups(line);
    if (!parts.empty() && (parts[1] != "▶" || line.find("ms)") != line.npos))
      reported.insert(suffix.replace_all(parts[3], ""));
  }
  if (reported.empty() || filter.match(options_of(facts.program, "NODE_OPTIONS"))) return false;
  for (const std::string& path : facts.passed_files) {
    for (const std::string& title : outermost_node_titles(path, contents_of(facts, {path}))) {
      if (!reported.extract(title)) return true;
    }
  }
  return false;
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

std::uint64_t RunnerSpec::count_tests(const Lines& lines) const {
  std::uint64_t sum = 0;
  for (const std::string& line : lines)
    sum += std::strtoull(count.match(line).value_or("0").c_str(), nullptr, 10);
  return sum;
}

std::span<const RunnerSpec> runner_specs() {
  static const RunnerSpec specs[] = {
      {.command = "pytest",
       .libraries = {kPytest},
       .mark = LogPattern("(^|[]a-z0-9 .,:)\n])[FE]((" + std::string(kPytestPosition) + ")\n?)?$"),
       .summary = LogPattern("^=+ (FAILURES|ERRORS|short test summary)|^(=+ )?[0-9]+ "
                             "x?(passed|failed|errors?|skipped)(, [0-9]+ [a-z ]+)* in [0-9.]+ ?s"),
       .count = LogPattern("([0-9]+) passed.* in [0-9.]+ ?s"),
       .has_begun_run = has_pytest_begun_run,
       .is_dry_run = is_pytest_dry_run},
      {.command = "unittest",
       .libraries = {"/unittest/__"},
       .mark = LogPattern("^[FE]$"),
       .summary = LogPattern("^Ran [0-9]+ tests? in "),
       .count = LogPattern("^Ran ([0-9]+) tests? in "),
       .has_begun_run = has_unittest_begun_run,
       .withholds_results = does_unittest_withhold},
      {.command = "rspec",
       .libraries = {"/rspec/core/"},
       .mark = LogPattern("^F$| \\(FAILED - [0-9]+\\)\n?$"),
       .summary = LogPattern("^[0-9]+ examples?, [0-9]+ failure"),
       .count = LogPattern("^([0-9]+) examples?, [0-9]+ failure"),
       .reports_filter = true,
       .has_begun_run = has_rspec_begun_run,
       .has_lost_test = has_rspec_lost_test,
       .is_dry_run = is_rspec_dry_run,
       .withholds_results = does_rspec_withhold},
      {.libraries = {"/lib/minitest"},
       .mark = LogPattern("(^|\n)[FE]$"),
       .summary = LogPattern("^[0-9]+ (runs|tests), [0-9]+ assertions"),
       .count = LogPattern("^([0-9]+) (runs|tests), [0-9]+ assertions"),
       .has_begun_run = has_minitest_begun_run,
       .withholds_results = does_minitest_withhold},
      {.libraries = {"/TAP/Harness.pm"},
       .mark = LogPattern("^Dubious, test returned |^Failed [0-9]+/[0-9]+ subtests"),
       .summary = LogPattern("^Test Summary Report$|^Result: "),
       .writes_tap = true},
      // A Perl test file has neither marks nor a summary; its TAP lists the failures.
      {.libraries = {"/Test2/API.pm"},
       .writes_tap = true,
       .verbose_variable = "HARNESS_IS_VERBOSE=1"},
      {.command = "jest",
       .libraries = {"/@jest/core/build/"},
       .summary = LogPattern("^Test Suites: |^No tests found"),
       .count = LogPattern("^Tests: .* ([0-9]+) total$"),
       .reports_filter = true,
       .withholds_results = has_jest_begun},
      // The reporters `default`, `verbose` and `dot`.
      {.command = "vitest",
       .libraries = {"/vitest/dist/cli.js", "/vitest/dist/node.js"},
       .mark = LogPattern("^ ❯ .*\\([0-9]+ tests?[ )]|^ +× [^\n]+ > |^[·*-]*x[·*x-]*$"),
       .summary = LogPattern("^ *Test Files |^</testsuites>|^1\\.\\.[0-9]"),
       .count = LogPattern("^ +Tests  .*\\(([0-9]+)\\)$"),
       .reports_filter = true,
       .withholds_results = has_vitest_begun},
      // The reporters `spec` and `list` number the failures, and `dot` prints `!`.
      {.command = "mocha",
       .libraries = {"/mocha/lib/reporters/"},
       .mark = LogPattern("^  +[0-9]+\\) [^\n]*\n$|^!$"),
       .summary = LogPattern(
           "^  [0-9]+ passing( \\(|$)|^  \"stats\": [{]|^<testsuite |^# tests |^\\[\"end\","),
       .count = LogPattern("^  ([0-9]+) passing( \\(|$)"),
       .has_begun_run = has_mocha_begun_run,
       .is_dry_run = is_mocha_dry_run,
       .withholds_results = does_mocha_withhold,
       .read = read_mocha_events,
       .begins_with_empty_line = true},
      // Its parent reports the results.
      {.libraries = {kMochaWorker}, .summary = LogPattern("^")}};
  return specs;
}

const std::vector<std::string_view>& runner_libraries() {
  static const auto libraries = [] {
    std::vector all = {kMochaLauncher,     kMochaCli,      kRspecFormatter,     kRspecTextFormatter,
                       kMinitestReporters, kMochaPool,     kJestCircus,         kJestJasmine,
                       kVitestWorker,      kRspecProgress, kRspecDocumentation, kMinitestAutorun,
                       kMochaConfiguration};
    all.insert(all.end(), std::begin(kOtherReporters), std::end(kOtherReporters));
    for (const RunnerSpec& spec : runner_specs())
      all.insert(all.end(), spec.libraries.begin(), spec.libraries.end());
    return all;
  }();
  return libraries;
}

const RunnerSpec* builtin_runner(const sim::process::ExecutedProgram& program) {
  // The marks are those of the reporter `dot`.
  static const RunnerSpec node{.mark = LogPattern("^X$"),
                               .summary = LogPattern("^Failed tests:$|^(ℹ|#|\t<!--) tests [0-9]"),
                               .has_lost_test = has_node_lost_test,
                               .withholds_results = does_node_withhold,
                               .read = read_tap};
  // TestMain may run the tests twice.
  static const RunnerSpec go{.summary = LogPattern("^\x16?(PASS|FAIL)$"),
                             .has_begun_run = has_go_begun_run,
                             .withholds_results = does_go_withhold,
                             .read = read_go_tests,
                             .buffering_parent = "go",
                             .final_failure = "FAIL"};
  const auto is_test_option = [](const std::string& each) {
    return each == "--test" || each.starts_with("--test-reporter");
  };
  if (program.name == "node" && std::ranges::any_of(program.arguments, is_test_option))
    return &node;
  return is_go_test(program) ? &go : nullptr;
}

const RunnerSpec* runner_of_command(const sim::process::ExecutedProgram& program) {
  static const LogPattern interpreter("^(python|node|ruby)"),
      script("^[^\n]*\n(-[^\n]*\n)*([^\n]*/)?_?(py\\.test|[a-z]+)(\\.m?js)?\n");
  if (const RunnerSpec* spec = builtin_runner(program)) return spec;
  if (!interpreter.match(program.name)) return nullptr;
  Lines parts = script.groups(joined(program.arguments, "\n") + '\n');
  if (parts.empty()) return nullptr;
  std::erase(parts[3], '.');
  const auto spec = std::ranges::find(runner_specs(), parts[3], &RunnerSpec::command);
  return spec != runner_specs().end() ? &*spec : nullptr;
}

bool ends_with_passing_summary(const RunnerSpec& runner, std::string_view output) {
  static const LogPattern success("[1-9][0-9]* pass(ed|ing)|^OK|, 0 failures|^PASS$| fail 0$"),
      failure(
          "(^|[=,:s] ) *[1-9][0-9]* (failed|failing|failures?|errors?)( |,|$)|^FAILED \\(|"
          "^(ℹ|#) (fail|cancelled) [1-9]|(failures|errors)(\": ?|=\")[1-9]|" +
          std::string(kPytestExit));
  Lines lines = visible_lines(output);
  if (std::ranges::count(lines, runner.final_failure) != 0) return false;
  const auto last = std::find_if(lines.rbegin(), lines.rend(), [&](const std::string& line) {
    return !!runner.summary.match(line);
  });
  if (last == lines.rend()) return false;
  lines.erase(lines.begin(), last.base() - 1);
  return has_match(lines, success) && !has_match(lines, failure);
}

}  // namespace ordeal::tools
