#include "tools/backends/servers/fail_fast.hpp"

#include <algorithm>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct FailFastPatterns {
  LogPattern option{
      "[ =\n]-(-?fail-?fast|-bail|-stop-on-failure)"
      "(=true|=[1-9][0-9]*)?[ \n]|"
      " -test\\.(bench|fuzz)[= ]|"  // Go omits these after a failed test.
      "test[^ /]*\\.py ([^;&|\n]* )?-[bcqv]*f[bcqv]* ([-A-Z]|$)|"
      "unittest ([^;&|\n]* )?-[bcqv]*f[bcqv]* |(mocha|jest) ([^;&|\n]* )?-b "};
  LogPattern negated_option{" --(no-fail-fast|no-bail|bail[= ](0|false)) "};
  // These match the name of the program, a space and a variable.
  LogPattern options_variable{
      "^[^ ]*((ruby[0-9.]*|rspec|bundle|rake) (SPEC_OPTS|TESTOPTS)|"
      "(node|mocha) MOCHA_OPTIONS)="};
  LogPattern switch_variable{"^node TAP_BAIL=[^0]"};
  LogPattern configuration{
      "/(\\.mocharc\\.[a-z]+|\\.taprc|package\\.json|jasmine\\.[a-z]+|phpunit[^/]*|"
      "(spec|rails)_helper\\.rb|spec/support/.*|"
      "[^/]*(mocha|jest|vite|ava|playwright)[^/]*\\.(conf[^/]*|json|ya?ml))$"};
  LogPattern comment{"(^|[ \t\n])(#|//)[^\n]*"};
  LogPattern setting{
      "[^-a-z](bail|fail_?[fF]ast|stopOn(Spec)?Failure|stopOnDefect|maxFailures)"
      "[\"']? *[:=] *([^,;}\n]*)"};
  LogPattern disabled{"^\"?(false|no|nil|null|undefined|0|[~^]|[0-9]+\\.)"};  // Or a version.
  // E.g. `!!ENV["CI"]` or `process.env.CI ? 1 : 0`, but not their negations.
  LogPattern variable{"^(!!|[^!]*)(ENV[^A-Z]+|env\\.)([A-Z_]+)( \\? [1-9t]|[^?]*$)"};
  LogPattern javascript{"\\.[cm]?[jt]s$"}, mocha_call{"this\\.bail\\((true)?\\)"};
  LogPattern unittest_call{"(main|Runner)\\([^)]*failfast *= *True"};
};

const FailFastPatterns& fail_fast_patterns() {
  static const FailFastPatterns patterns;
  return patterns;
}

// A computed value counts as true, unless it depends on a variable that is not set.
bool has_fail_fast_setting(const std::string& text, const std::vector<std::string>& environment) {
  const FailFastPatterns& patterns = fail_fast_patterns();
  const std::vector<std::string> setting = patterns.setting.groups(text);
  if (setting.empty() || patterns.disabled.match(setting[3])) return false;
  const std::vector<std::string> variable = patterns.variable.groups(setting[3]);
  return variable.empty() || setting[3].find("unless") != text.npos ||
         std::ranges::any_of(environment, [&](const std::string& each) {
           return each.starts_with(variable[3] + '=');
         });
}

}  // namespace

std::string main_script(const std::vector<std::string>& arguments) {
  for (const std::string& argument : arguments) {
    if (argument == "-m" || argument.ends_with("pytest")) break;
    if (argument.ends_with(".py")) return argument;
  }
  return "";
}

sim::process::ProgramEdits turn_off_fail_fast(const sim::process::ExecutedProgram& program) {
  static const LogPattern option(
      "^(--?test\\.failfast|--?gtest_fail_fast|go --?failfast)(=.*)?$|"
      "^ctest --stop-on-failure$"),
      in_go_flags("--?(test\\.)?failfast(=[a-z0-9]*)?");
  sim::process::ProgramEdits edits;
  if (is_shell_utility(program.name) ||
      (program.name == "go" && !std::ranges::contains(program.arguments, "test")))
    return edits;
  for (std::size_t i = 1; i < program.arguments.size(); ++i) {
    const std::string& argument = program.arguments[i];
    if (option.match(argument) || option.match(program.name + ' ' + argument))
      edits.omitted_arguments.insert(i);
  }
  for (const std::string& variable : program.environment) {
    if (variable.starts_with("GTEST_FAIL_FAST=")) edits.variables.emplace_back("GTEST_FAIL_FAST=0");
    if (variable.starts_with("GOFLAGS=") && program.name == "go")
      edits.variables.push_back(in_go_flags.replace_all(variable, ""));
  }
  return edits;
}

bool is_fail_fast(const sim::process::ExecutedProgram& runner,
                  const std::set<std::string>& paths_read, const FileReader& read) {
  const FailFastPatterns& patterns = fail_fast_patterns();
  const std::string line = joined(runner.arguments, " ") + ' ';
  if (patterns.negated_option.match(line)) return false;
  const auto is_set_by_variable = [&](const std::string& variable) {
    const std::string text = runner.name + ' ' + variable + ' ';
    return patterns.switch_variable.match(text) ||
           (patterns.options_variable.match(text) && patterns.option.match(text));
  };
  const std::string script = main_script(runner.arguments);
  const auto is_set_by_file = [&](const std::string& path) -> bool {
    const auto text = [&] {
      return ' ' + patterns.comment.replace_all(read(path).value_or(""), "\n") + ' ';
    };
    if (path.contains("/node_modules/") || path.contains("/gems/")) return false;
    if (path.contains("/.rspec")) return patterns.option.match(text()).has_value();
    if (patterns.configuration.match(path))
      return std::ranges::any_of(split_at(text(), '\n'), [&](const std::string& each) {
        return has_fail_fast_setting(' ' + each, runner.environment);
      });
    if (path.ends_with('/' + script.substr(script.rfind('/') + 1)))
      return patterns.unittest_call.match(text()).has_value();
    return line.contains("mocha") && patterns.javascript.match(path) &&
           patterns.mocha_call.match(text());
  };
  return patterns.option.match(line) ||
         std::ranges::any_of(runner.environment, is_set_by_variable) ||
         std::ranges::any_of(paths_read, is_set_by_file);
}

}  // namespace ordeal::tools
