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

// Returns the history file of a run reference such as "@last", and any other argument unchanged.
Result<std::string> history_file_of(const std::string& argument, const Invocation& call) {
  const auto runs_dir = call.value(flag::kRunsDir);
  const NamedFile named =
      ORDEAL_TRY(named_file(argument, runs_folder(runs_dir, call.env), "history.jsonl", call.env));
  if (!named.seed) return named.file;
  const ReferencedRun run =
      ORDEAL_TRY(referenced_run(argument, runs_dir, call.color(), call.specs, call.env));
  if (run.stored) return run.stored->history_file().string();
  const std::string command =
      sim_command("run " + shell_quote(named.file) + " --seed " + std::to_string(run.seed));
  return Error{ExitCode::not_found,
               "no run of " + argument + " is kept; " + command + " creates one", "RUN001"};
}

Status check_follow(const CheckRequest& request, const std::vector<CheckInput>& inputs, bool many) {
  if (!request.follows) return {};
  if (many || !inputs.front().logs.empty() || inputs.front().is_jepsen_run) {
    return usage_error("CLI007", "--follow takes exactly one file, or - for stdin");
  }
  const std::optional<std::string> flag = flag_against_streaming(request);
  if (!flag) return {};
  return usage_error("CLI007",
                     "--follow checks the linearizability of registers as operations arrive, but " +
                         *flag + " needs the complete history. Remove one of the two");
}

Result<ExitCode> check_and_report(const std::vector<CheckInput>& inputs, bool many,
                                  const CheckRequest& request, const Invocation& call) {
  CheckSession session(call, many);
  FlagEffects effects;
  int signal = 0;
  check_files(inputs, request, call.env, [&](const CheckedFile& file) {
    effects.add_file(file, request);
    if (!many && !effects.check(request).ok()) return;
    signal = file.signal;
    session.show(file);
    if (const auto path = call.value(flag::kDiagram)) session.draw(file, *path);
  });
  if (!many) ORDEAL_TRY(effects.check(request));
  ExitCode exit = session.finish();
  if (signal != 0 && exit != ExitCode::violation) exit = interrupted_by(signal);
  // With several files, whether a flag had an effect is known only after the last file.
  const Status flags = effects.check(request);
  if (flags.ok()) return exit;
  const ExitCode usage = call.report(flags.error());
  return exit == ExitCode::violation ? exit : usage;
}

}  // namespace

Result<ExitCode> cmd_check(const Invocation& call) {
  CheckRequest request;
  request.jobs = static_cast<std::size_t>(processor_count());
  ORDEAL_TRY(read_check_flags(call, request));
  Args files = call.positionals;
  for (std::string& file : files) file = ORDEAL_TRY(history_file_of(file, call));
  const std::vector<CheckInput> inputs = check_inputs(files, request.format);
  const bool many = inputs.size() != 1 || inputs.front().is_discovered;
  if (const auto path = call.value(flag::kDiagram)) {
    ORDEAL_TRY(validate_diagram_path(*path, inputs, many));
    request.diagram = true;
  }
  if (!many) request.model_bounds.emplace();
  if (call.has(flag::kClassify)) request.model_bounds = checkers::kUnboundedModelLimits;
  ORDEAL_TRY(check_follow(request, inputs, many));
  return check_and_report(inputs, many, request, call);
}

}  // namespace ordeal::tools
