// Describes Mocha, Jest, Vitest and `node --test`; see runner_specs.hpp.

#include <algorithm>
#include <nlohmann/json.hpp>

#include "tools/backends/servers/javascript_runners.hpp"
#include "tools/backends/servers/runner_specs.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

constexpr std::string_view kMochaWorker = "/mocha/lib/nodejs/worker",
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

std::vector<std::string_view> mocha_mode_libraries() {
  std::vector all = {kMochaLauncher, kMochaCli, kMochaPool, kMochaConfiguration};
  all.insert(all.end(), std::begin(kOtherReporters), std::end(kOtherReporters));
  return all;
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

// A configuration file may compute the name of the reporter.
bool has_mocha_begun_run(const RunnerFacts& facts) {
  static const LogPattern last_choice("^.* (-R|--reporter)[= ]*([^- ][^ ]*)"),
      on_terminal("^(spec|dot|list|min|progress|nyan|landing|tap|json-stream)$"),
      no_run("^(-h|--help|-V|--version|--list-[a-z]+|init)$");
  const std::string settings = options_of(facts.program, "MOCHA_OPTIONS");
  if (!facts.libraries.contains(kMochaCli) || !is_mocha_reporting(facts) ||
      has_match(facts.program.arguments, no_run) || (facts.output.empty() && !facts.is_observed))
    return false;
  const bool has_configuration =
      facts.libraries.contains(kMochaConfiguration) || settings.contains(" --config");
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

// The reporters `spec`, `list` and `dot` begin with an empty line. So do those that draw a picture,
// but these move the cursor. With --parallel, the results of a file arrive at its end.
bool does_mocha_withhold(const RunnerFacts& facts) {
  static const LogPattern progress("(^|\n)(\n|(not )?ok [0-9]|\\[\"start\",)"),
      drawing("\x1b\\[[0-9]*[JAD]");
  if (!is_mocha_reporting(facts)) return false;
  return facts.libraries.contains(kMochaPool) || !progress.match(facts.output) ||
         drawing.match(facts.output);
}

void read_mocha_events(const Lines& lines, TestReport& report) {
  read_tap(lines, report);
  read_mocha_json(lines, report);
}

// Jest and Vitest report the tests of a file at its end.
bool has_jest_begun(const RunnerFacts& facts) {
  return facts.command_libraries.contains(kJestCircus) ||
         facts.command_libraries.contains(kJestJasmine);
}

bool has_vitest_begun(const RunnerFacts& facts) {
  return facts.command_libraries.contains(kVitestWorker);
}

// Node.js exits with 0 if a global set-up awaits something that cannot happen any more.
template <bool (*has_begun)(const RunnerFacts&)>
bool is_in_global_setup(const RunnerFacts& facts) {
  static const LogPattern no_run(
      "^(-[hv]|--(help|version|init|list-?[Tt]ests|show-?[Cc]onfig|clear-?[Cc]ache|merge-?[Rr]"
      "eports.*)|"
      "init|list|complete)$");
  return runner_of_command(facts.program) != nullptr && !has_begun(facts) &&
         (facts.is_observed || !facts.output.empty()) &&
         !has_match(facts.program.arguments, no_run);
}

// `node --test` reports its files in order, even if they run at once.
bool does_node_withhold(const RunnerFacts& facts) {
  static const LogPattern reporter("--test-reporter[= \n]"),
      progress("(^|\n) *((not )?ok [0-9]|✔|✖|▶|TAP version|[.X]+(\n|$))");
  return facts.has_concurrent_children ||
         (reporter.match(options_of(facts.program, "NODE_OPTIONS")) &&
          !progress.match(without_colors(facts.output)));
}

}  // namespace

// The reporters `spec` and `list` number the failures, and `dot` prints `!`.
const RunnerSpec& mocha_spec() {
  static const RunnerSpec spec{
      .command = "mocha",
      .libraries = {"/mocha/lib/reporters/"},
      .mode_libraries = mocha_mode_libraries(),
      .mark = LogPattern("^  +[0-9]+\\) [^\n]*\n$|^!$"),
      .summary = LogPattern(
          "^  [0-9]+ passing( \\(|$)|^  \"stats\": [{]|^<testsuite |^# tests |^\\[\"end\","),
      .has_begun_run = has_mocha_begun_run,
      .withholds_results = does_mocha_withhold,
      .read = read_mocha_events,
      .begins_with_empty_line = true};
  return spec;
}

// Its parent reports the results.
const RunnerSpec& mocha_worker_spec() {
  static const RunnerSpec spec{.libraries = {kMochaWorker}, .summary = LogPattern("^")};
  return spec;
}

const RunnerSpec& jest_spec() {
  static const RunnerSpec spec{.command = "jest",
                               .libraries = {"/@jest/core/build/"},
                               .mode_libraries = {kJestCircus, kJestJasmine},
                               .summary = LogPattern("^Test Suites: |^No tests found"),
                               .has_begun_run = is_in_global_setup<has_jest_begun>,
                               .withholds_results = has_jest_begun};
  return spec;
}

// The reporters `default`, `verbose` and `dot`.
const RunnerSpec& vitest_spec() {
  static const RunnerSpec spec{
      .command = "vitest",
      .libraries = {"/vitest/dist/cli.js", "/vitest/dist/node.js"},
      .mode_libraries = {kVitestWorker},
      .mark = LogPattern("^ ❯ .*\\([0-9]+ tests?[ )]|^ +× [^\n]+ > |^[·*-]*x[·*x-]*$"),
      .summary = LogPattern("^ *Test Files |^</testsuites>|^1\\.\\.[0-9]"),
      .has_begun_run = is_in_global_setup<has_vitest_begun>,
      .withholds_results = has_vitest_begun};
  return spec;
}

// The marks are those of the reporter `dot`.
const RunnerSpec& node_spec() {
  static const RunnerSpec spec{.mark = LogPattern("^X$"),
                               .summary = LogPattern("^Failed tests:$|^(ℹ|#|\t<!--) tests [0-9]"),
                               .withholds_results = does_node_withhold,
                               .read = read_tap};
  return spec;
}

}  // namespace ordeal::tools
