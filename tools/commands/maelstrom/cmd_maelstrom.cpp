#include <filesystem>

#include "tools/commands/maelstrom/maelstrom_test.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

struct MaelstromFlags {
  MaelstromTest test;
  Args positionals;
  Args ignored;
  bool is_ignored = false;
  std::optional<std::string> test_count, seed, runs_dir;
};

void add_cluster(MaelstromTest& test, CommandLine& line) {
  line.add({"-w,--workload", "NAME", "lin-kv (default), broadcast, g-set, ...: as in Maelstrom"},
           test.workload);
  line.add({"--bin", "FILE", "the program that each node runs; required"}, test.bin);
  line.add({"--node-count", "N", "nodes n0, n1, ...; default: n1 to n5"}, test.node_count);
  line.add({"--nodes", "NAMES", "comma-separated node names"}, test.nodes);
  line.add({"--time-limit", "SECONDS", "duration in simulated time; default: 60"}, test.time_limit);
  line.add({"--rate", "N", "total operations per second; default: 5"}, test.rate);
  line.add({"--concurrency", "N", "number of clients; 4n is four per node; default: 1n"},
           test.concurrency);
}

void add_environment(MaelstromTest& test, CommandLine& line) {
  line.add({"--nemesis", "FAULTS", "partition, kill, pause"}, test.nemesis);
  line.add({"--nemesis-interval", "SECONDS", "mean time between faults; default: 10"},
           test.nemesis_interval);
  line.add({"--latency", "MILLIS", "mean message latency; default: about 1"}, test.latency);
  line.add({"--latency-dist", "KIND", "constant (default), uniform or exponential"},
           test.latency_dist);
  line.add({"--topology", "SHAPE", "line, grid (default), tree2, tree3, tree4 or total"},
           test.topology);
}

CommandLine maelstrom_command_line(MaelstromFlags& flags) {
  CommandLine line(
      "maelstrom", "maelstrom test -w WORKLOAD --bin FILE [flags] [-- ARGUMENTS]",
      "tests programs written for Maelstrom, using Maelstrom's flags: the test is converted to a "
      "scenario and run.",
      {{"maelstrom test -w echo --bin ./echo.py", "a first test"},
       {"maelstrom test --bin ./x.py --nemesis partition", "with partitions"}});
  line.add_positionals("test", flags.positionals, 1, 0);
  MaelstromTest& test = flags.test;
  add_cluster(test, line);
  add_environment(test, line);
  line.add({"--key-count", "N", "number of keys in use at a time"}, test.key_count);
  line.add({"--max-txn-length", "N", "maximum operations per transaction"}, test.max_txn_length);
  line.add({"--availability", "SHARE", "required availability: total, or a fraction of the time"},
           test.availability);
  line.add({"--consistency-models", "NAMES", "models that transactions must satisfy"},
           test.consistency_models);
  line.add({"--test-count", "N", "number of runs, each with a different seed"}, flags.test_count);
  line.add({"--seed", "N", "the seed; default: 1"}, flags.seed);
  line.add({"--runs-dir", "DIR", "directory of saved runs; default: runs"}, flags.runs_dir);
  line.add({"--max-writes-per-key", "N", "accepted and ignored"}, flags.ignored);
  for (const char* flag : {"--log-stderr", "--log-net-send", "--log-net-recv", "--no-ssh"}) {
    line.add({flag, "", "accepted and ignored: logs are in the run's folder"}, flags.is_ignored);
  }
  return line;
}

std::optional<UsageError> objection(const MaelstromFlags& flags) {
  if (flags.positionals.front() != "test") {
    return UsageError{"CLI005",
                      "maelstrom supports only \"test\", not \"" + flags.positionals.front() + '"'};
  }
  if (!flags.test.bin)
    return UsageError{"CLI008", "--bin FILE is missing: the program that the nodes run"};
  return std::nullopt;
}

}  // namespace

ExitCode cmd_maelstrom(const Args& arguments, const protocols::ProtocolCatalog& specs,
                       Environment& env) {
  MaelstromFlags flags;
  CommandLine line = maelstrom_command_line(flags);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  const Style style = style_for(env, "auto", env.err_is_terminal);
  std::optional<UsageError> error = objection(flags);
  std::string problem;
  std::string scenario;
  if (!error) {
    flags.test.arguments.assign(flags.positionals.begin() + 1, flags.positionals.end());
    scenario = scenario_of(flags.test, problem);
    if (!problem.empty()) error = UsageError{"CLI006", problem};
  }
  if (error) return report_usage_error(*error, line.usage(), style, env);
  const std::filesystem::path runs = runs_folder(flags.runs_dir, env);
  const std::filesystem::path file =
      runs / "maelstrom" / (flags.test.workload.value_or("lin-kv") + ".yaml");
  std::error_code ignored;  // the write below reports a clearer error
  std::filesystem::create_directories(file.parent_path(), ignored);
  if (const std::string failed = write_file_atomically(file, scenario); !failed.empty()) {
    env.err << "error[SIM002]: " << failed << '\n';
    return ExitCode::output_lost;
  }
  Args run = {file.string(), "--runs-dir", runs.string()};
  if (flags.seed) run.insert(run.end(), {"--seed", *flags.seed});
  if (flags.test_count) run.insert(run.end(), {"--seeds", "1.." + *flags.test_count});
  return cmd_run(run, specs, env);
}

std::string maelstrom_help() {
  MaelstromFlags flags;
  return maelstrom_command_line(flags).help();
}

}  // namespace ordeal::tools
