#include <stdexcept>

#include "tools/commands/ui/web_app.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/parse_integer.hpp"

namespace ordeal::tools {

Result<ExitCode> cmd_ui(const Invocation& call) {
  const protocols::ProtocolCatalog& specs = call.specs;
  Environment& env = call.env;
  std::uint64_t port = 0;
  if (!parse_unsigned(call.value(flag::kPort).value_or("0"), port) || port > 65535) {
    return usage_error("CLI006", "--port takes a number up to 65535");
  }
  const ValidatedScenarios base =
      ORDEAL_TRY(read_scenarios(call.positionals, {}, specs, env, "auto", "nothing is served"));
  WebApp app(runs_folder(call.value(flag::kRunsDir), env), specs, load_options(env),
             base.empty() ? std::nullopt : std::optional(base.front()));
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
    return Error{ExitCode::usage,
                 "cannot listen on port " + std::to_string(port) + ": " +
                     reason.substr(0, reason.find(" [")) + "; choose another with --port",
                 "CLI006"};
  }
  return ExitCode::ok;
}

}  // namespace ordeal::tools
