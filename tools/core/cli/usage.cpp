#include "tools/core/cli/usage.hpp"

#include "tools/core/support/log.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {

bool read_arguments(CommandLine& line, const std::vector<std::string>& arguments, Environment& env,
                    ExitCode& exit) {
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

}  // namespace ordeal::tools
