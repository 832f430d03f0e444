#include "tools/commands/reference/read_reference.hpp"

#include <cerrno>
#include <cstring>
#include <filesystem>

namespace ordeal::tools {

Result<WatchedRun> read_reference(const Invocation& call) {
  ReferencedRun run = ORDEAL_TRY(referenced_run(call.positionals[0], call.value(flag::kRunsDir),
                                                call.color(), call.specs, call.env));
  if (!run.stored || !run.stored->is_nondeterministic) {
    Watchdog::clear_interrupt();
    WatchedRun watched{std::move(run), std::make_unique<Watchdog>(&exit_on_stall)};
    add_control_overrides(watched);
    return watched;
  }
  const std::filesystem::path diagram = run.stored->folder / kHtmlReportFile;
  const std::string shown =
      std::filesystem::exists(diagram) ? diagram.string() + " shows it; " : "";
  return Error{ExitCode::invalid_file,
               "this run is nondeterministic: its programs run in real time and would behave "
               "differently if repeated. " +
                   shown + sim_command("check ") + run.stored->history_file().string() +
                   " checks it again",
               "RUN004"};
}

Error missing_debugger_error() {
  return {ExitCode::not_found, std::string("cannot start gdb: ") + std::strerror(errno) +
                                   "; install it with `apt-get install gdb`"};
}

}  // namespace ordeal::tools
