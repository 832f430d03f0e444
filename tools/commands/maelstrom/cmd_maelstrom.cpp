#include <filesystem>

#include "tools/commands/maelstrom/maelstrom_test.hpp"
#include "tools/core/cli/command_line.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

Status check_maelstrom_arguments(const Invocation& call) {
  if (call.positionals.front() != "test") {
    return usage_error("CLI005",
                       "maelstrom supports only \"test\", not \"" + call.positionals.front() + '"');
  }
  if (!call.has(flag::kBin))
    return usage_error("CLI008", "--bin FILE is missing: the program that the nodes run");
  return {};
}

// Returns the arguments with which `sim run` runs the converted scenario in `file`.
Args run_arguments(const Invocation& call, const std::string& file, const std::string& runs) {
  Args run = {file, "--runs-dir", runs};
  if (const auto seed = call.value(flag::kSeed)) run.insert(run.end(), {"--seed", *seed});
  if (const auto count = call.value(flag::kTestCount))
    run.insert(run.end(), {"--seeds", "1.." + *count});
  if (const auto jobs = call.value(flag::kJobs)) run.insert(run.end(), {"-j", *jobs});
  if (call.has(flag::kJson)) run.emplace_back("--json");
  return run;
}

}  // namespace

Result<ExitCode> cmd_maelstrom(const Invocation& call) {
  Environment& env = call.env;
  ORDEAL_TRY(check_maelstrom_arguments(call));
  const std::string scenario = ORDEAL_TRY(scenario_of(call));
  const std::filesystem::path runs = runs_folder(call.value(flag::kRunsDir), env);
  const std::filesystem::path file =
      runs / "maelstrom" / (call.value(flag::kWorkload).value_or("lin-kv") + ".yaml");
  std::error_code ignored;  // the write below reports a clearer error
  std::filesystem::create_directories(file.parent_path(), ignored);
  const Status written = write_file_atomically(file, scenario);
  if (!written.ok()) return Error{written.error().exit, written.error().message, "SIM002"};
  return run_command(*find_command("run"), run_arguments(call, file, runs), call.specs, env);
}

}  // namespace ordeal::tools
