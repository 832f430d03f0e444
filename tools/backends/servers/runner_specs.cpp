#include "tools/backends/servers/runner_specs.hpp"

#include <algorithm>

#include "tools/backends/servers/test_endings.hpp"

namespace ordeal::tools {

std::span<const RunnerSpec> runner_specs() {
  static const RunnerSpec specs[] = {
      {"/_pytest/",
       LogPattern("(^|[]a-z0-9 .,:)\n])[FE]((" + std::string(kPytestPosition) + ")\n?)?$"),
       LogPattern("^=+ (FAILURES|ERRORS|short test summary)|^(=+ )?[0-9]+ "
                  "x?(passed|failed|errors?|skipped)(, [0-9]+ [a-z ]+)* in [0-9.]+ ?s")},
      {"/unittest/__", LogPattern("^[FE]$"), LogPattern("^Ran [0-9]+ tests? in ")},
      {"/rspec/core/", LogPattern("^F$| \\(FAILED - [0-9]+\\)\n?$"),
       LogPattern("^[0-9]+ examples?, [0-9]+ failure")},
      {"/lib/minitest", LogPattern("(^|\n)[FE]$"),
       LogPattern("^[0-9]+ (runs|tests), [0-9]+ assertions")},
      {"/TAP/Harness.pm", LogPattern("^Dubious, test returned |^Failed [0-9]+/[0-9]+ subtests"),
       LogPattern("^Test Summary Report$|^Result: "), false, true},
      // A Perl test file has neither marks nor a summary; its TAP lists the failures.
      {"/Test2/API.pm", LogPattern("^$"), LogPattern("^$"), false, true},
      // The reporters `default`, `verbose` and `dot`.
      {"/vitest/dist/", LogPattern("^ ❯ .*\\([0-9]+ tests?[ )]|^ +× [^\n]+ > |^[·*-]*x[·*x-]*$"),
       LogPattern("^ *Test Files ")},
      // The reporters `spec` and `list` number the failures, and `dot` prints `!`.
      {"/mocha/lib/reporters/", LogPattern("^  +[0-9]+\\) [^\n]*\n$|^!$"),
       LogPattern("^  [0-9]+ passing( \\(|$)|^  \"stats\": [{]|^<testsuite |^# tests "), true},
      // Its parent reports the results.
      {"/mocha/lib/nodejs/worker", LogPattern("^$"), LogPattern("^")}};
  return specs;
}

const RunnerSpec* builtin_runner(const sim::process::ExecutedProgram& program) {
  // The reporter `dot` of `node --test`.
  static const RunnerSpec node{"", LogPattern("^X$"),
                               LogPattern("^Failed tests:$|^(ℹ|#|\t<!--) tests [0-9]")};
  const auto is_test_option = [](const std::string& each) {
    return each == "--test" || each.starts_with("--test-reporter");
  };
  return program.name == "node" && std::ranges::any_of(program.arguments, is_test_option) ? &node
                                                                                          : nullptr;
}

}  // namespace ordeal::tools
