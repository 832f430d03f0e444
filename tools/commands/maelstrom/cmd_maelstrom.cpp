#include <filesystem>

#include "tools/commands/maelstrom/maelstrom_test.hpp"
#include "tools/core/cli/command_line.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

std::optional<UsageError> objection(const Invocation& call) {
  if (call.positionals.front() != "test") {
    return UsageError{"CLI005",
                      "maelstrom supports only \"test\", not \"" + call.positionals.front() + '"'};
  }
  if (!call.has(flag::kBin))
    return UsageError{"CLI008", "--bin FILE is missing: the program that the nodes run"};
  return std::nullopt;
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

ExitCode cmd_maelstrom(const Invocation& call) {
  Environment& env = call.env;
  if (const auto error = objection(call)) return call.reject(*error);
  std::string problem;
  const std::string scenario = scenario_of(call, problem);
  if (!problem.empty()) return call.reject({"CLI006", problem});
  const std::filesystem::path runs = runs_folder(call.value(flag::kRunsDir), env);
  const std::filesystem::path file =
      runs / "maelstrom" / (call.value(flag::kWorkload).value_or("lin-kv") + ".yaml");
  std::error_code ignored;  // the write below reports a clearer error
  std::filesystem::create_directories(file.parent_path(), ignored);
  if (const std::string failed = write_file_atomically(file, scenario); !failed.empty()) {
    env.err << "error[SIM002]: " << failed << '\n';
    return ExitCode::output_lost;
  }
  return run_command(*find_command("run"), run_arguments(call, file, runs), call.specs, env);
}

}  // namespace ordeal::tools
