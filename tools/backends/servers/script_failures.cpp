#include "tools/backends/servers/script_failures.hpp"

#include <algorithm>
#include <climits>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include "tools/backends/servers/test_commands.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kCheckWordsMax = 16;  // The names of two checks often begin alike.
constexpr const char* kTargetPrefix = "target ";
constexpr std::string_view kTargetVariable = "ORDEAL_TARGET=";

// Returns the groups of a line that reports a failed target: 2 is its depth, and 4 its name.
std::vector<std::string> make_error(const std::string& line) {
  static const LogPattern error("^g?make(\\[([0-9]+)])?: \\*\\*\\* \\[([^]]*: )?([^]]+)] ");
  return error.groups(line);
}

ExitCause failed_step(std::string cause) { return {std::move(cause), "", "", true}; }

ExitCause failed_target(const std::string& name) { return failed_step(kTargetPrefix + name); }

// The causes omit the exit code, which may be the number of failed checks. A target counts only
// if neither a check nor a recursive call of make explains its failure.
std::vector<ExitCause> failed_checks_and_targets(const std::vector<std::string>& lines) {
  std::vector<ExitCause> causes;
  int explained_below = 0;  // The depth of recursion below which an error is explained.
  for (const std::string& line : lines) {
    if (is_failed_check(line)) {
      const std::string words = exit_message_pattern(line, kCheckWordsMax);
      causes.push_back(failed_step(words.empty() ? "FAIL" : words));
      explained_below = INT_MAX;
    } else if (const std::vector<std::string> parts = make_error(line); !parts.empty()) {
      const int depth = std::atoi(parts[2].c_str());
      if (depth >= std::exchange(explained_below, depth)) causes.push_back(failed_target(parts[4]));
    }
  }
  return causes;
}

// Returns an empty string if the `arguments` of make name no goal.
std::string last_goal(const std::vector<std::string>& arguments) {
  static const LogPattern other("^-|=|^[0-9.]+$"),
      takes_value("^-[a-z]*[CfIoW]$|^--(directory|file|makefile)$");
  for (std::size_t i = arguments.size(); i-- > 1;) {
    if (!other.match(arguments[i]) && !takes_value.match(arguments[i - 1])) return arguments[i];
  }
  return "";
}

}  // namespace

bool is_failed_check(const std::string& line) {
  return line.starts_with("FAIL: ") || line.starts_with("FAILED: ");
}

std::vector<ExitCause> printed_failures(std::string_view output) {
  static const LogPattern ignored("^g?make[^ ]*: \\[([^]]*: )?([^]]+)] .*\\(ignored\\)$");
  const std::vector<std::string> lines = split_at(output, '\n');
  std::vector<ExitCause> causes = failed_checks_and_targets(lines);
  for (const std::string& line : lines) {
    if (const std::vector<std::string> parts = ignored.groups(line); !parts.empty())
      causes.push_back(failed_target(parts[2]));
  }
  return causes;
}

bool is_make(const std::string& name) {
  const std::filesystem::path file = std::filesystem::path(name).filename();
  return file == "make" || file == "gmake";
}

bool is_target_cause(const std::string& cause) { return cause.starts_with(kTargetPrefix); }

// Make exports the variables of its command line, and expands them anew for each recipe.
void request_target_names(sim::process::Command& command) {
  prepend_options("GNUMAKEFLAGS", std::string(kTargetVariable) + "$$@", command);
}

std::optional<ExitCause> recipe_target(const sim::process::ChildExit& child) {
  if (!is_make(child.parent_name)) return std::nullopt;
  for (const std::string& variable : child.program.environment) {
    if (variable.starts_with(kTargetVariable) && variable != kTargetVariable)
      return failed_target(variable.substr(kTargetVariable.size()));
  }
  return std::nullopt;
}

// With `-k`, make says so if it gives up a goal because of another target.
bool has_make_stopped(const sim::process::ExecutedProgram& program, std::string_view output) {
  static const LogPattern keep_going("^(-[bBdeiLmnpqrRstvw]*k|--keep-going)"),
      inherited("^MAKEFLAGS=([a-zA-Z]*k|(.* )?(-[bBdeiLmnpqrRstvw]*k|--keep-going))");
  if (!is_make(program.name)) return false;
  std::string failed;
  for (const std::string& line : split_at(output, '\n')) {
    if (const std::vector<std::string> parts = make_error(line); !parts.empty()) failed = parts[4];
    if (line.ends_with("not remade because of errors.")) return false;
  }
  const auto has = [](const std::vector<std::string>& texts, const LogPattern& pattern) {
    return std::ranges::any_of(texts, [&](auto& text) { return pattern.match(text).has_value(); });
  };
  return !failed.empty() && failed != last_goal(program.arguments) &&
         !has(program.arguments, keep_going) && !has(program.environment, inherited);
}

std::vector<ExitCause> script_failures(sim::process::ExitStatus status, std::string_view output,
                                       bool ends_with_message) {
  static const LogPattern summary(
      "^g?make(\\[[0-9]+])?: |^[0-9]+ [a-z0-9 ,]*fail|^(FAIL(ED)?|[Ff]ail(ed|ures)?)[ :=]*[0-9]*$");
  std::vector<std::string> lines = split_at(output, '\n');
  std::erase(lines, "");
  std::vector<ExitCause> causes = failed_checks_and_targets(lines);
  if (causes.empty()) return {exit_cause(status, output, {}, ends_with_message)};
  if (status.signal == 0 && is_failed_check(lines.back())) return causes;
  const ExitCause last =
      exit_cause(status, output, {}, ends_with_message && !summary.match(lines.back()));
  if (status.signal == 0 && last.cause == exit_cause(status, "").cause) return causes;
  causes.push_back(last);
  return causes;
}

}  // namespace ordeal::tools
