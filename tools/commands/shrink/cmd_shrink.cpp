#include <nlohmann/json.hpp>

#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/analysis/shrink/counterexample_text.hpp"
#include "tools/commands/reference/read_reference.hpp"
#include "tools/commands/shrink/counterexample_json.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/support/folder_draft.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

std::string text_of(const CounterexampleFile& found, const std::string& reference) {
  std::string text = counterexample_text(found.counterexample) + '\n';
  // Clients complete more operations once the faults and pauses that delayed them are gone.
  const bool has_grown = !found.counterexample.scenario.workload.is_script_only() &&
                         found.counterexample.record.operations > found.original_operations;
  if (has_grown) {
    text += hanging("  ", "The original run has only " +
                              counted(found.original_operations, "operation") +
                              ": faults and pauses are removed before operations.") +
            '\n';
  }
  text += command_lines(has_grown ? "  saved    " : "  smaller  ",
                        sim_command("run " + shell_quote(found.file)));
  text += command_lines("  why      ", sim_command("explain " + shell_quote(reference)));
  if (!found.counterexample.is_minimal) {
    text += Watchdog::interrupted() != 0 ? "the search was interrupted" : "the budget ran out";
    text += "; run the command again to continue from this result\n";
  }
  return text + (has_grown ? "the simplest of " : "the smallest of ") +
         counted(found.counterexample.runs, "run") + " that were tried\n";
}

// `sim keep @last` must keep this run, and not an earlier one.
void make_latest(const ReferencedRun& run, const std::filesystem::path& runs) {
  namespace fs = std::filesystem;
  if (run.stored) {
    std::ignore = update_latest_link(fs::weakly_canonical(fs::absolute(runs)),
                                     fs::weakly_canonical(fs::absolute(folder_of_run(run))));
  } else {
    std::error_code ignored;
    fs::create_directories(runs, ignored);
    const std::string file = fs::absolute(run.scenario.file).lexically_normal();
    std::ignore = replace_symlink(runs / kLatestLink, file + '@' + std::to_string(run.seed));
  }
}

}  // namespace

Result<ExitCode> cmd_shrink(const Invocation& call) {
  RunFlags flags;
  ORDEAL_TRY(read_search_flags(call, flags));
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  const std::string& reference = call.positionals[0];
  const std::string file = call.value(flag::kOutput).value_or("");
  const CounterexampleFile found =
      ORDEAL_TRY(shrink_to_file(run, reference, file, flags, call.env));
  make_latest(run, runs_folder(call.value(flag::kRunsDir), call.env));
  call.env.out << (call.has(flag::kJson)
                       ? json_document("sim-shrink", counterexample_json(found))
                       : for_terminal(call.out_style(),
                                      text_of(found, run.permanent_name(reference))));
  return interrupted_by(Watchdog::interrupted());
}

}  // namespace ordeal::tools
