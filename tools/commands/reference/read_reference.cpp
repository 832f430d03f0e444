#include "tools/commands/reference/read_reference.hpp"

#include <filesystem>

namespace ordeal::tools {

namespace {

// Prints an error saying that `run` is nondeterministic and cannot be repeated.
void report_nondeterministic(const StoredRun& run, const Style& style, Environment& env) {
  const std::filesystem::path diagram = run.folder / kHtmlReportFile;
  const bool is_drawn = std::filesystem::exists(diagram);
  env.err << list_item_line(style.painted(Tint::bad, "error[RUN004]:") + ' ',
                            "this run is nondeterministic: its programs run in real time and would "
                            "behave differently if repeated. " +
                                (is_drawn ? diagram.string() + " shows it; " : "") +
                                sim_command("check ") + run.history_file().string() +
                                " checks it again");
}

}  // namespace

std::optional<ReferencedRun> read_reference(const Invocation& call, ExitCode& exit) {
  std::optional<ReferencedRun> run = referenced_run(call.positionals[0], call.value(flag::kRunsDir),
                                                    call.color(), call.specs, call.env, exit);
  if (!run || !run->stored || !run->stored->is_nondeterministic) return run;
  report_nondeterministic(*run->stored, call.err_style(), call.env);
  exit = ExitCode::invalid_file;
  return std::nullopt;
}

}  // namespace ordeal::tools
