#include "tools/commands/check/check_diagram.hpp"
#include "tools/commands/check/check_files.hpp"
#include "tools/commands/check/check_flags.hpp"
#include "tools/commands/check/check_session.hpp"
#include "tools/commands/check/flag_effects.hpp"
#include "tools/commands/check/stream_observer.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_session.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

// Replaces run references in `files`, such as "@last", with the paths of their history files.
// If a reference has no saved run, prints an error, sets `exit` and returns false.
bool name_histories(const Invocation& call, Args& files, ExitCode& exit) {
  Environment& env = call.env;
  const auto runs_dir = call.value(flag::kRunsDir);
  exit = ExitCode::not_found;
  for (std::string& token : files) {
    const auto named = named_file(token, runs_folder(runs_dir, env), "history.jsonl", env);
    if (!named) return false;
    if (!named->seed) {
      token = named->file;
      continue;
    }
    const auto run = referenced_run(token, runs_dir, call.color(), call.specs, env,
                                    exit);  // the reference is FILE@SEED
    if (!run) return false;
    if (!run->stored) {
      const std::string command =
          sim_command("run " + shell_quote(named->file) + " --seed " + std::to_string(run->seed));
      const Style style = style_for(env, "auto", env.err_is_terminal);
      env.err << list_item_line(style.painted(Tint::bad, "error[RUN001]:") + ' ',
                                "no run of " + token + " is kept; " + command + " creates one");
      exit = ExitCode::not_found;
      return false;
    }
    token = run->stored->history_file().string();
  }
  return true;
}

std::optional<UsageError> follow_error(const CheckRequest& request,
                                       const std::vector<CheckInput>& inputs, bool many) {
  if (!request.follows) return std::nullopt;
  if (many || !inputs.front().logs.empty() || inputs.front().is_jepsen_run) {
    return UsageError{"CLI007", "--follow takes exactly one file, or - for stdin"};
  }
  const std::optional<std::string> flag = flag_against_streaming(request);
  if (!flag) return std::nullopt;
  return UsageError{"CLI007",
                    "--follow checks the linearizability of registers as operations arrive, but " +
                        *flag + " needs the complete history. Remove one of the two"};
}

ExitCode check_and_report(const std::vector<CheckInput>& inputs, bool many,
                          const CheckRequest& request, const Invocation& call) {
  CheckSession session(call, many);
  FlagEffects effects;
  int signal = 0;
  check_files(inputs, request, call.env, [&](const CheckedFile& file) {
    effects.add_file(file, request);
    if (!many && effects.error(request)) return;
    signal = file.signal;
    session.show(file);
    if (const auto path = call.value(flag::kDiagram)) session.draw(file, *path);
  });
  if (const auto error = many ? std::nullopt : effects.error(request)) {
    return call.reject(*error);
  }
  ExitCode exit = session.finish();
  if (signal != 0 && exit != ExitCode::violation) exit = interrupted_by(signal);
  // With several files, whether a flag had an effect is known only after the last file.
  const auto error = effects.error(request);
  if (!error) return exit;
  const ExitCode usage = call.reject(*error);
  return exit == ExitCode::violation ? exit : usage;
}

}  // namespace

ExitCode cmd_check(const Invocation& call) {
  CheckRequest request;
  request.jobs = static_cast<std::size_t>(processor_count());
  if (const auto error = read_check_flags(call, request)) return call.reject(*error);
  Args files = call.positionals;
  if (ExitCode exit = ExitCode::ok; !name_histories(call, files, exit)) return exit;
  const std::vector<CheckInput> inputs = check_inputs(files, request.format);
  const bool many = inputs.size() != 1 || inputs.front().is_discovered;
  if (const auto path = call.value(flag::kDiagram)) {
    if (const auto error = validate_diagram_path(*path, inputs, many)) return call.reject(*error);
    request.diagram = true;
  }
  if (!many) request.model_bounds.emplace();
  if (call.has(flag::kClassify)) request.model_bounds = checkers::kUnboundedModelLimits;
  if (const auto error = follow_error(request, inputs, many)) return call.reject(*error);
  return check_and_report(inputs, many, request, call);
}

}  // namespace ordeal::tools
