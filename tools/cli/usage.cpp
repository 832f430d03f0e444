#include "tools/cli/usage.hpp"

#include <algorithm>
#include <string_view>

#include "tools/report/version.hpp"
#include "tools/support/log.hpp"

namespace ordeal::tools {

ExitCode report_usage_error(const UsageError& error, const std::string& usage, const Style& style,
                          Environment& env) {
  std::string text =
      listed_line(style.painted(Tint::bad, "error[" + error.code + "]:") + ' ', error.text);
  if (!usage.empty()) text += listed_line("  usage: ", usage);
  env.err << text;  // no `for_terminal()`: echo the user's input verbatim
  return ExitCode::usage;
}

bool read_arguments(CommandLine& line, const std::vector<std::string>& arguments,
                    Environment& env, ExitCode& exit) {
  const Style style = style_for(env, "auto", env.err_is_terminal);
  if (const auto error = line.parse(arguments)) {
    exit = report_usage_error(*error, line.usage(), style, env);
    return false;
  }
  exit = ExitCode::ok;
  if (line.verbosity() > 0) {
    set_log_level(line.verbosity() == 1 ? LogLevel::kInfo : LogLevel::kDebug);
    log_info("sim ", sim_version(), ", ", compiler_text(), ", ", build_text());
  }
  env.no_exec = line.no_exec();
  if (line.wants_help()) {
    env.out << for_terminal(style_for(env, "never", false), line.help());
    return false;
  }
  if (line.wants_short_help()) {
    env.out << for_terminal(style_for(env, "never", false), line.short_help());
    return false;
  }
  return true;
}

std::string shell_word(const std::string& word) {
  static constexpr std::string_view kPlain = "@%+=:,./-_";
  const bool is_plain = !word.empty() && std::all_of(word.begin(), word.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
           kPlain.find(c) != std::string_view::npos;
  });
  if (is_plain) return word;
  std::string quoted = "'";
  for (const char c : word) quoted += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return quoted + '\'';
}

}  // namespace ordeal::tools
