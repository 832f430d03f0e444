#include "tools/core/cli/cli.hpp"

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <exception>

#include "tools/core/cli/child_modes.hpp"
#include "tools/core/cli/command_line.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/completion.hpp"
#include "tools/core/cli/help.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/support/modules.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

ExitCode reject_with_usage(const Error& error, std::string_view usage, Environment& env) {
  env.err << error_text(error, style_for(env, "auto", env.err_is_terminal), sim_command(usage));
  return error.exit;
}

ExitCode unknown_verb(const std::string& token, Environment& env) {
  const Status dashes = reject_unicode_dashes({token});
  if (!dashes.ok()) return reject_with_usage(dashes.error(), "COMMAND ...", env);
  Args verbs;
  for (const Subcommand* command : commands()) verbs.emplace_back(command->name);
  const std::string all = comma_list(verbs);
  verbs.insert(verbs.begin(), "help");
  const std::string meant = nearest_or_completion(token, verbs);
  const bool is_flag = token.starts_with("-");
  return reject_with_usage(
      usage_error(is_flag ? "CLI001" : "CLI002",
                  (is_flag ? "unknown flag \"" : "unknown command \"") + token + '"' +
                      (meant.empty() ? "; the commands are " + all : did_you_mean(meant))),
      "COMMAND ...", env);
}

constexpr std::string_view kHelpUsage = "help [COMMAND | CODE]";

ExitCode explain_code(const std::string& token, Environment& env) {
  std::string wanted = token;
  for (char& c : wanted) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  Args known;
  for (const CodeText& code : all_codes()) {
    if (code.code == wanted) return print_plain(code_help(code, env), env);
    known.emplace_back(code.code);
  }
  const std::string meant = nearest_or_completion(wanted, known);
  const std::string advice = meant.empty() ? "; see " + sim_command("list codes") : "";
  return reject_with_usage(
      usage_error("CLI006", "there is no code \"" + token + '"' + did_you_mean(meant) + advice),
      kHelpUsage, env);
}

// Implements `sim help`, `sim help COMMAND` and `sim help CODE`. Only codes contain digits.
ExitCode help(const Args& arguments, Environment& env) {
  if (arguments.empty() || arguments == Args{"help"}) return print_plain(full_help(env), env);
  if (arguments.size() > 1) {
    return reject_with_usage(usage_error("CLI005", "unexpected argument \"" + arguments[1] + '"'),
                             kHelpUsage, env);
  }
  const std::string& topic = arguments[0];
  if (const Subcommand* command = find_command(topic)) {
    return print_plain(command_help(*command), env);
  }
  const bool is_code = topic.find_first_of("0123456789") != std::string::npos;
  return is_code ? explain_code(topic, env) : unknown_verb(topic, env);
}

ExitCode run_child_mode(const std::string& mode, const Args& arguments,
                        const protocols::ProtocolCatalog& specs, Environment& env) {
  ::unsetenv(kModuleBuilderVariable);  // Asking the builder would delay each start of a server.
  if (mode == kServerFlag) return run_server_program(arguments, specs);
  return run_driver_program(arguments, env.in, env.out, env.err) ? ExitCode::ok : ExitCode::usage;
}

ExitCode dispatch(const Args& arguments, const protocols::ProtocolCatalog& specs,
                  Environment& env) {
  if (arguments.empty() || arguments[0] == "-h") return print_plain(greeting(env), env);
  const std::string& verb = arguments[0];
  Args rest(arguments.begin() + 1, arguments.end());
  if (const Subcommand* command = find_command(verb))
    return run_command(*command, rest, specs, env);
  if (verb == "help" || (verb == "--help" && rest.empty())) return help(rest, env);
  if (verb == "--version" && rest.empty()) return dispatch({"version"}, specs, env);
  if (verb == "--reference" && (rest.empty() || rest == Args{"atlas"} || rest == Args{"keys"})) {
    env.out << (rest.empty()        ? reference_markdown()
                : rest[0] == "keys" ? scenario_keys_markdown()
                                    : atlas_markdown());
    return ExitCode::ok;
  }
  if (verb == kCompleteFlag) {
    for (const std::string& word : completions(rest, specs, env)) env.out << word << '\n';
    return ExitCode::ok;
  }
  if (verb == kDriverFlag || (verb == kServerFlag && !rest.empty())) {
    return run_child_mode(verb, rest, specs, env);
  }
  const bool is_verbose = verb == "-v" || verb == "-vv" || verb == "--verbose";
  if (!is_verbose || rest.empty() || find_command(rest[0]) == nullptr) {
    return unknown_verb(verb, env);
  }
  rest.insert(rest.begin() + 1, verb);  // `sim -v run` means `sim run -v`
  return dispatch(rest, specs, env);
}

}  // namespace

int run_cli(const std::vector<std::string>& arguments, const protocols::ProtocolCatalog& specs,
            Environment& unescaped) {
  EscapingStream out(unescaped.out);
  EscapingStream err(unescaped.err);
  Environment env{unescaped.in,
                  out,
                  err,
                  unescaped.out_is_terminal,
                  unescaped.err_is_terminal,
                  unescaped.variable,
                  unescaped.shared,
                  unescaped.terminal};
  terminal() = env.terminal;
  set_log_level(LogLevel::off);
  try {
    const ExitCode exit = dispatch(arguments, specs, env);
    env.out << std::flush;
    if (env.out) return static_cast<int>(exit);
    if (Watchdog::interrupted() == SIGPIPE) return static_cast<int>(ExitCode::broken_pipe);
    env.err << "error[SIM002]: the output could not be written in full\n";
    return static_cast<int>(exit == ExitCode::ok ? ExitCode::output_lost : exit);
  } catch (const std::exception& error) {
    std::string command = terminal().program;
    for (const std::string& argument : arguments) command += ' ' + shell_quote(argument);
    env.err << "error[SIM001]: this is a bug in sim, not in your input: " << error.what()
            << "\n  sim " << sim_version() << ", " << compiler_text() << ", " << build_text()
            << "\n  " << command << '\n';
    return static_cast<int>(ExitCode::bug);
  }
}

int run_cli(int argc, char** argv, const protocols::ProtocolCatalog& specs) {
  Environment env = process_environment();
  // The `./dev` script invokes sim by a long path and passes the name the user typed in
  // `SIM_PROGRAM`.
  if (env.has("SIM_PROGRAM")) {
    env.terminal.program = *env.variable("SIM_PROGRAM");
  } else if (argc > 0) {
    env.terminal.program = shell_quote(argv[0]);
  }
  return run_cli(std::vector<std::string>(argv + std::min(argc, 1), argv + argc), specs, env);
}

}  // namespace ordeal::tools
