#include "tools/core/cli/cli.hpp"

#include <algorithm>
#include <csignal>
#include <exception>
#include <filesystem>
#include <system_error>

#include "protocols/runtime/server.hpp"
#include "tools/backends/cluster/cluster_run.hpp"
#include "tools/backends/drivers/driver_program.hpp"
#include "tools/commands/list/atlas_markdown.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/support/log.hpp"
#include "tools/core/support/printable.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

// Returns the path of the guide's first chapter, in the installed files or else relative to the
// source tree.
std::string guide(const Environment& env) {
  const std::filesystem::path chapter = find_shared(env, "docs/tutorial/first_run.md");
  if (!chapter.empty()) return chapter.string();
  return "docs/tutorial/first_run.md";
}

// Returns the short help: a description, the main workflow and pointers to further help.
std::string greeting(const Environment& env) {
  std::string out =
      hanging("", "sim " + sim_version() +
                      ": deterministic simulator and consistency checker for distributed systems") +
      "\nTry:\n";
  constexpr std::pair<const char*, const char*> kToTry[] = {
      {"run raft/quiet_cluster", "simulate a scenario and check it"},
      {"open @last", "view the run in the browser"},
      {"shrink @last", "minimize a failing run"},
      {"keep @last", "save a failure as a regression test"},
      {"new my_protocol", "create a project for your own protocol"},
      {"learn", "work through graded exercises"}};
  const std::size_t width = sim_command(kToTry[0].first).size() + 3;
  for (const auto& [args, about] : kToTry) {
    out += hanging("  " + padded(sim_command(args), width), about);
  }
  return out + "\n" +
         hanging("Help      ", sim_command("help") + ", " + sim_command("help COMMAND") + ", " +
                                   sim_command("list scenarios")) +
         hanging("Learn     ", guide(env));
}

std::string full_help(const Environment& env) {
  std::string out = greeting(env) + "\nCommands:\n";
  for (const CommandSpec& command : commands()) {
    out += hanging("  " + padded(std::string(command.verb), 10), command.about);
  }
  return out + '\n' +
         hanging("Environment: ",
                 "SIM_SEED, SIM_SEEDS, SIM_JOBS, SIM_RUNS_DIR; NO_COLOR, CLICOLOR_FORCE, TERM, "
                 "COLUMNS, CI, GITHUB_ACTIONS. Precedence, highest first: flag, environment, "
                 "scenario, default.") +
         '\n' + hanging("Exit codes: ", exit_codes_text());
}

const CommandSpec* find_command(const std::string& verb) {
  const auto row = std::find_if(commands().begin(), commands().end(),
                                [&](const CommandSpec& command) { return command.verb == verb; });
  return row == commands().end() ? nullptr : &*row;
}

ExitCode unknown_verb(const std::string& token, Environment& env) {
  std::vector<std::string> verbs = {"help"};
  std::string all;
  for (const CommandSpec& command : commands()) {
    verbs.emplace_back(command.verb);
    all += (all.empty() ? "" : ", ") + std::string(command.verb);
  }
  const Style style = style_for(env, "auto", env.err_is_terminal);
  if (const auto error = unicode_dash_error({token})) {
    return report_usage_error(*error, sim_command("COMMAND ..."), style, env);
  }
  const std::string meant = nearest_or_completion(token, verbs);
  const bool is_flag = token.starts_with("-");
  return report_usage_error(
      {is_flag ? "CLI001" : "CLI002",
       (is_flag ? "unknown flag \"" : "unknown command \"") + token + '"' +
           (meant.empty() ? "; the commands are " + all : did_you_mean(meant))},
      sim_command("COMMAND ..."), style, env);
}

// Implements `sim help` and `sim help COMMAND`.
ExitCode help(const std::vector<std::string>& arguments, const protocols::ProtocolCatalog& specs,
              Environment& env) {
  if (arguments.size() > 1) {
    return report_usage_error({"CLI005", "unexpected argument \"" + arguments[1] + '"'},
                              sim_command("help [COMMAND]"),
                              style_for(env, "auto", env.err_is_terminal), env);
  }
  if (arguments.empty()) {
    env.out << for_terminal(style_for(env, "never", false), full_help(env));
    return ExitCode::ok;
  }
  const CommandSpec* command = find_command(arguments[0]);
  if (command == nullptr) return unknown_verb(arguments[0], env);
  return command->run({"--help"}, specs, env);
}

// Runs a server for `sim cluster`. `arguments` begins with kServerFlag and the protocol.
ExitCode run_server(std::vector<std::string> arguments, const protocols::ProtocolCatalog& specs) {
  const protocols::ProtocolSpec* spec = protocols::find_protocol(specs, arguments[1]);
  if (spec == nullptr) return ExitCode::usage;
  std::vector<char*> argv;
  for (std::string& argument : std::span(arguments).subspan(1)) argv.push_back(argument.data());
  return static_cast<ExitCode>(
      protocols::runtime::server_main(static_cast<int>(argv.size()), argv.data(), *spec));
}

ExitCode dispatch(const std::vector<std::string>& arguments,
                  const protocols::ProtocolCatalog& specs, Environment& env) {
  const Style plain = style_for(env, "never", false);
  if (arguments.empty() || arguments[0] == "-h") {
    env.out << for_terminal(plain, greeting(env));
    return ExitCode::ok;
  }
  const std::string& verb = arguments[0];
  const bool alone = arguments.size() == 1;
  if (verb == "--help" && alone) return help({}, specs, env);
  if (verb == "help") return help({arguments.begin() + 1, arguments.end()}, specs, env);
  if (verb == "--reference" && alone) return env.out << reference_markdown(), ExitCode::ok;
  if (arguments == std::vector<std::string>{"--reference", "atlas"}) {
    return env.out << atlas_markdown(), ExitCode::ok;
  }
  if (verb == kDriverFlag) {
    const bool is_valid =
        run_driver_program({arguments.begin() + 1, arguments.end()}, env.in, env.out, env.err);
    return is_valid ? ExitCode::ok : ExitCode::usage;
  }
  if (verb == kServerFlag && !alone) return run_server(arguments, specs);
  if (verb == "--version" && alone) return cmd_version({}, specs, env);
  if ((verb == "-v" || verb == "-vv" || verb == "--verbose") && !alone &&
      find_command(arguments[1]) != nullptr) {  // `sim -v run` means `sim run -v`
    std::vector<std::string> swapped = arguments;
    std::swap(swapped[0], swapped[1]);
    return dispatch(swapped, specs, env);
  }
  const CommandSpec* command = find_command(verb);
  if (command == nullptr) return unknown_verb(verb, env);
  return command->run({arguments.begin() + 1, arguments.end()}, specs, env);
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
  set_log_level(LogLevel::kOff);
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
