#include "tools/backends/servers/fail_fast.hpp"

#include <algorithm>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

struct FailFastPatterns {
  LogPattern option{
      "[ "
      "=\n]-(-?fail-?fast|test.failfast|-bail|-stop-on-failure|-gtest_fail_fast)(=true|=[1-9][0-9]*"
      ")?[ \n]|"
      "test[^ /]*\\.py ([^;&|\n]* )?-[bcqv]*f[bcqv]* ([-A-Z]|$)|"
      "unittest ([^;&|\n]* )?-[bcqv]*f[bcqv]* |(mocha|jest) ([^;&|\n]* )?-b "};
  LogPattern negated_option{" --(no-fail-fast|no-bail|bail[= ](0|false)) "};
  LogPattern options_variable{"^(GOFLAGS|SPEC_OPTS|MOCHA_OPTIONS|TESTOPTS)="};
  LogPattern switch_variable{"^(GTEST_FAIL_FAST|TAP_BAIL)=[^0]"};
  LogPattern configuration{
      "/(\\.rspec(-local)?|\\.mocharc\\.[a-z]+|\\.taprc|package\\.json|jasmine\\.[a-z]+|phpunit[^/"
      "]*|"
      "(spec|rails)_helper\\.rb|[^/]*(mocha|jest|vite|ava|playwright)[^/]*\\.(conf[^/"
      "]*|json|ya?ml))$"};
  LogPattern comment{"(^|[ \t\n])(#|//)[^\n]*"};
  LogPattern setting{
      "[^-a-z](bail|fail_?[fF]ast|stopOn(Spec)?Failure|stopOnDefect|maxFailures)[\"']? *[:=] *\"?"
      "([Tt]rue|yes|[1-9])"};
};

const FailFastPatterns& fail_fast_patterns() {
  static const FailFastPatterns patterns;
  return patterns;
}

// Returns the script that an interpreter runs, or an empty string. The `main` block of a module
// that a runner imports has no effect.
std::string main_script(const std::vector<std::string>& arguments) {
  for (const std::string& argument : arguments) {
    if (argument == "-m" || argument.ends_with("pytest")) break;
    if (argument.ends_with(".py")) return argument;
  }
  return "";
}

bool is_runner_configuration(const std::string& path) {
  return path.find("/node_modules/") == path.npos && fail_fast_patterns().configuration.match(path);
}

}  // namespace

bool is_fail_fast(const sim::process::ExecutedProgram& runner,
                  const std::set<std::string>& paths_read, const FileReader& read) {
  const FailFastPatterns& patterns = fail_fast_patterns();
  const std::string line = joined(runner.arguments, " ") + ' ';
  if (patterns.negated_option.match(line)) return false;
  const auto is_set_by_variable = [&](const std::string& variable) {
    return patterns.switch_variable.match(variable) ||
           (patterns.options_variable.match(variable) && patterns.option.match(variable + ' '));
  };
  const std::string script = main_script(runner.arguments);
  const auto is_set_by_file = [&](const std::string& path) {
    const bool is_script =
        !script.empty() && path.ends_with('/' + script.substr(script.rfind('/') + 1));
    if (!is_script && !is_runner_configuration(path)) return false;
    const std::string text = ' ' + patterns.comment.replace_all(read(path).value_or(""), " ") + ' ';
    return !!(path.find("/.rspec") != path.npos ? patterns.option : patterns.setting).match(text);
  };
  return patterns.option.match(line) ||
         std::ranges::any_of(runner.environment, is_set_by_variable) ||
         std::ranges::any_of(paths_read, is_set_by_file);
}

}  // namespace ordeal::tools
