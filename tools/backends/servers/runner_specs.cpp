#include "tools/backends/servers/runner_specs.hpp"

#include <algorithm>

#include "tools/backends/servers/test_endings.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

// TestMain may exit without running the tests of one package of many, and `go test` itself turns a
// later exit into a panic. A test may run its own program as a helper. A program in another
// language may have such a name too.
bool has_go_begun_run(const RunnerFacts& facts) {
  static const LogPattern exemption("^--?(test\\.(paniconexit0|list|fuzzworker)|h$|help$)");
  const Lines& arguments = facts.program.arguments;
  if (facts.is_nested) return false;
  if (facts.output.contains("=== RUN ")) return true;
  return facts.is_observed && !arguments.empty() && !has_match(arguments, exemption) &&
         contents_of(facts, {arguments.front()}).find("test.paniconexit0") != std::string::npos;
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
  return !pending.empty() || !facts.output.contains("=== RUN ");
}

bool is_go_test(const sim::process::ExecutedProgram& program) {
  return program.name.ends_with(".test") ||
         (program.arguments.size() > 1 && program.arguments[1].starts_with("-test."));
}

const RunnerSpec& prove_spec() {
  static const RunnerSpec spec{
      .libraries = {"/TAP/Harness.pm"},
      .mark = LogPattern("^Dubious, test returned |^Failed [0-9]+/[0-9]+ subtests"),
      .summary = LogPattern("^Test Summary Report$|^Result: "),
      .writes_tap = true};
  return spec;
}

// A Perl test file has neither marks nor a summary; its TAP lists the failures.
const RunnerSpec& perl_test_spec() {
  static const RunnerSpec spec{.libraries = {"/Test2/API.pm"},
                               .writes_tap = true,
                               .verbose_variable = "HARNESS_IS_VERBOSE=1"};
  return spec;
}

}  // namespace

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

const std::vector<const RunnerSpec*>& runner_specs() {
  static const std::vector specs = {
      &pytest_spec(),    &unittest_spec(), &rspec_spec(),  &minitest_spec(), &prove_spec(),
      &perl_test_spec(), &jest_spec(),     &vitest_spec(), &mocha_spec(),    &mocha_worker_spec()};
  return specs;
}

const std::vector<std::string_view>& runner_libraries() {
  static const auto libraries = [] {
    std::vector<std::string_view> all;
    for (const RunnerSpec* spec : runner_specs()) {
      all.insert(all.end(), spec->libraries.begin(), spec->libraries.end());
      all.insert(all.end(), spec->mode_libraries.begin(), spec->mode_libraries.end());
    }
    return all;
  }();
  return libraries;
}

const RunnerSpec* builtin_runner(const sim::process::ExecutedProgram& program) {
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
    return &node_spec();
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
  return spec != runner_specs().end() ? *spec : nullptr;
}

bool ends_with_passing_summary(const RunnerSpec& runner, std::string_view output) {
  static const LogPattern success("[1-9][0-9]* pass(ed|ing)|^OK|, 0 failures|^PASS$| fail 0$"),
      failure(
          "(^|[=,:s] ) *[1-9][0-9]* (failed|failing|failures?|errors?)( |,|$)|^FAILED \\(|"
          "^(ℹ|#) (fail|cancelled) [1-9]|(failures|errors)(\": ?|=\")[1-9]|" +
          std::string(kPytestExit));
  Lines lines = visible_lines(output);
  if (std::ranges::contains(lines, runner.final_failure)) return false;
  const auto last = std::find_if(lines.rbegin(), lines.rend(), [&](const std::string& line) {
    return !!runner.summary.match(line);
  });
  if (last == lines.rend()) return false;
  lines.erase(lines.begin(), last.base() - 1);
  return has_match(lines, success) && !has_match(lines, failure);
}

}  // namespace ordeal::tools
