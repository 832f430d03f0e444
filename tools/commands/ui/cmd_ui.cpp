#include <stdexcept>

#include "tools/commands/ui/web_app.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/parse_integer.hpp"

namespace ordeal::tools {
namespace {

struct UiArgs {
  Args scenario;
  std::optional<std::string> port;
  std::optional<std::string> runs_dir;
};

CommandLine ui_command_line(UiArgs& args) {
  CommandLine line("ui", "ui [SCENARIO] [flags]",
                   "serves a web page on this machine to browse past sweeps and to drive a cluster "
                   "by hand. Runs until Ctrl-C.",
                   {{"ui", "the campaign in runs/, and a playground for every protocol"},
                    {"ui FILE", "the playground uses this scenario's nodes, clients and checks"}});
  line.add_positionals("SCENARIO", args.scenario, 0, 1);
  line.add({"--port", "N", "the port on 127.0.0.1; default: any free port"}, args.port);
  line.add({"--runs-dir", "DIR", "the folder of the campaign; default: SIM_RUNS_DIR, or runs"},
           args.runs_dir);
  line.add_no_exec();
  return line;
}

}  // namespace

ExitCode cmd_ui(const Args& arguments, const protocols::ProtocolCatalog& specs, Environment& env) {
  UiArgs args;
  CommandLine line = ui_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  const Style style = style_for(env, "auto", env.err_is_terminal);
  std::uint64_t port = 0;
  if (args.port && (!parse_unsigned(*args.port, port) || port > 65535)) {
    return report_usage_error({"CLI006", "--port takes a number up to 65535"}, line.usage(), style,
                              env);
  }
  const ValidatedScenarios base =
      read_scenarios(args.scenario, {}, specs, env, "auto", "nothing is served");
  if (base.exit != ExitCode::ok) return base.exit;
  const WebApp app(runs_folder(args.runs_dir, env), specs, load_options(env),
                   base.scenarios.empty() ? std::nullopt : std::optional(base.scenarios.front()));
  const auto announce = [&](std::uint16_t chosen) {
    const std::string url = "http://127.0.0.1:" + std::to_string(chosen) + '/' + app.token() + '/';
    env.out << url << '\n' << std::flush;
    env.err << "Open this address in a browser. Press Ctrl-C to stop.\n" << std::flush;
  };
  try {
    serve_http(static_cast<std::uint16_t>(port), announce,
               [&](const HttpRequest& request) { return app.handle(request); });
  } catch (const std::runtime_error& error) {
    const std::string reason = error.what();
    return report_usage_error(
        {"CLI006", "cannot listen on port " + std::to_string(port) + ": " +
                       reason.substr(0, reason.find(" [")) + "; choose another with --port"},
        "", style, env);
  }
  return ExitCode::ok;
}

std::string ui_help() {
  UiArgs args;
  return ui_command_line(args).help();
}

}  // namespace ordeal::tools
