#include <cstdlib>
#include <nlohmann/json.hpp>

#include "checkers/text/write_jsonl.hpp"
#include "tools/backends/cluster/cluster_run.hpp"
#include "tools/backends/cluster/served_scenario.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/cli/usage.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/run/check_run.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_session.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

struct ClusterArgs {
  Args files;
  Args sets;
  std::optional<std::string> seed, seeds, server, start_timeout_text, runs_dir;
  sim::Duration start_timeout = kDefaultStartTimeout;
  bool keep = false;
  bool json = false;
};

CommandLine cluster_command_line(ClusterArgs& args) {
  CommandLine line("cluster", "cluster SCENARIO [flags]",
                   "starts the scenario's nodes as real processes on this machine, runs its "
                   "workload and its process faults and partitions in real time, and checks the "
                   "history. Such a run cannot be replayed.",
                   {{"cluster raft/quiet_cluster", "five processes, for 22 seconds"},
                    {"cluster FILE --server build/my_server", "test a production program"}});
  line.add_positionals("SCENARIO", args.files, 1, 1);
  line.add({"--seed", "N",
            "draws the faults and operations; default: the scenario's first seed, or all of its "
            "seeds if it expects a violation"},
           args.seed);
  line.add({"--seeds", "A..B", "every seed from A to B, until a run does not pass; N means 1..N"},
           args.seeds);
  line.add({"--set", "PATH=VALUE", "set a key of the scenario; repeatable"}, args.sets);
  line.add({"--server", "PROGRAM", "a program that calls server_main(); default: this one"},
           args.server);
  line.add({"--start-timeout", "DURATION",
            "the time that each start of a server may take; default: " +
                sim::duration_text(kDefaultStartTimeout)},
           args.start_timeout_text);
  line.add({"--runs-dir", "DIR", "the nodes' files go below DIR/cluster; default: runs"},
           args.runs_dir);
  line.add({"--keep", "", "keep the history, logs and files of a run that passes too"}, args.keep);
  line.add({"--json", "", "print one line of JSON for each run"}, args.json);
  line.add_no_exec();
  return line;
}

std::filesystem::path make_cluster_folder(const std::filesystem::path& parent,
                                          const Scenario& scenario) {
  std::error_code ignored;
  std::filesystem::create_directories(parent, ignored);
  std::string name = scenario.name;
  std::ranges::replace(name, '/', '_');
  std::string path = parent / (name + "-XXXXXX");
  if (::mkdtemp(path.data()) != nullptr) return path;
  throw sim::real::SetupError(sim::real::kBadDataDirectory,
                              "cannot create a directory in " + parent.string() + ": " +
                                  std::generic_category().message(errno) + "; use --runs-dir");
}

std::string cluster_report(const Scenario& scenario, const RunResult& result, RunRecord record,
                           const std::vector<NextCommand>& commands, const Style& style) {
  record.events = 0;  // Omits the figures of a simulation from the headline.
  std::string report = run_report({style, scenario, result, record, {}, commands, ""});
  const std::size_t processes = scenario.nodes.size();
  return report.insert(
      report.find('\n') + 1,
      facts_line({"  " + grouped(processes) + (processes == 1 ? " process" : " processes") +
                      " for " + simulated_text(record.simulated_ns),
                  counted(record.operations, "op") + " (" +
                      percent_text(record.ok, record.operations) + " ok)",
                  counted(record.faults.size(), "fault")},
                 2));
}

// Saves the history of a run that is kept, and returns the lines that point to its files.
std::vector<NextCommand> keep_cluster_run(const std::filesystem::path& folder,
                                          const RunResult& result) {
  const std::string problem = write_file_atomically(folder / "history.jsonl", [&](auto& out) {
    checkers::write_jsonl(result.history, out);
    return std::string();
  });
  return {{"history", problem.empty() ? (folder / "history.jsonl").string() : problem},
          {"files", folder.string()}};
}

// Runs and reports one seed. Returns its record, or nullopt if it was interrupted without a result.
std::optional<RunRecord> run_cluster_seed(const ValidatedScenario& validated,
                                          const Scenario& scenario,
                                          const std::vector<std::string>& warnings,
                                          const ClusterArgs& args, std::uint64_t seed, int& signal,
                                          Environment& env) {
  const protocols::ProtocolSpec& spec = *validated.spec;
  ClusterRunOptions options{
      seed,
      args.server ? Args{*args.server}
                  : Args{std::filesystem::read_symlink("/proc/self/exe"), kServerFlag, spec.name},
      make_cluster_folder(runs_folder(args.runs_dir, env) + "/cluster", scenario),
      args.start_timeout, &env.err};
  ClusterRun run = run_cluster(scenario, spec, options);
  RunResult& result = run.result;
  account_for_omissions(validated.scenario, scenario, result);
  signal = run.stop_signal;
  const bool has_result = signal == 0 || result.verdict == RunVerdict::violation;
  std::vector<NextCommand> commands;
  if (args.keep || (has_result && result.verdict != RunVerdict::pass)) {
    commands = keep_cluster_run(options.folder, result);
  } else {
    std::error_code ignored;
    std::filesystem::remove_all(options.folder, ignored);
    std::filesystem::remove(options.folder.parent_path(), ignored);  // only if it is empty
  }
  if (!has_result) return std::nullopt;
  classify_histories(scenario, result);
  result.warnings.insert(result.warnings.end(), warnings.begin(), warnings.end());
  RunRecord record = record_of(scenario, result);
  record.wall_ns = record.simulated_ns;
  const Style style = style_for(env, "auto", env.out_is_terminal);
  env.out << (args.json
                  ? compact_json(to_json(record)) + '\n'
                  : for_terminal(style, cluster_report(scenario, result, record, commands, style)))
          << std::flush;
  return record;
}

ExitCode exit_code_of(const RunRecord& record) {
  if (record.expected) return ExitCode::ok;
  if (record.verdict == RunVerdict::inconclusive) return ExitCode::inconclusive;
  return record.verdict == RunVerdict::broken ? ExitCode::broken : ExitCode::violation;
}

ExitCode run_cluster_seeds(const ValidatedScenario& validated, const ClusterArgs& args,
                           Environment& env) {
  Scenario scenario = validated.scenario;
  cluster_config_of(scenario);  // rejects external programs first
  const std::vector<std::string> warnings = restrict_to_real_processes(scenario);
  RunArgs seed_args;
  seed_args.seed = args.seed;
  seed_args.seeds = args.seeds;
  const auto flags = read_run_flags(seed_args, env);
  if (const auto* error = std::get_if<UsageError>(&flags))
    return report_usage_error(*error, "", style_for(env, "auto", env.err_is_terminal), env);
  const std::optional<SeedChoice>& chosen = std::get<RunFlags>(flags).seeds;
  SeedRange seeds = chosen ? chosen->range : scenario.seeds;
  if (!chosen && !scenario.expect.violation) seeds.last = seeds.first;
  for (std::uint64_t seed = seeds.first;; ++seed) {
    int signal = 0;
    const std::optional<RunRecord> record =
        run_cluster_seed(validated, scenario, warnings, args, seed, signal, env);
    if (!record) {
      env.err << "interrupted; all processes have been stopped\n";
      return interrupted_by(signal);
    }
    if (record->verdict == RunVerdict::pass && seed != seeds.last) continue;
    const std::uint64_t earlier = scenario.expect.violation ? 0 : seed - seeds.first;
    if (!args.json) env.out << counts_line(earlier + record->expected, !record->expected, 0);
    return exit_code_of(*record);
  }
}

}  // namespace

ExitCode cmd_cluster(const Args& arguments, const protocols::ProtocolCatalog& specs,
                     Environment& env) {
  ClusterArgs args;
  CommandLine line = cluster_command_line(args);
  ExitCode exit = ExitCode::ok;
  if (!read_arguments(line, arguments, env, exit)) return exit;
  if (const auto& text = args.start_timeout_text;
      text &&
      (!sim::parse_duration(*text, args.start_timeout) || args.start_timeout <= sim::Duration{})) {
    const UsageError error{
        "CLI006",
        "--start-timeout takes a positive duration such as 1s or 500ms, not \"" + *text + '"'};
    return report_usage_error(error, "", style_for(env, "auto", env.err_is_terminal), env);
  }
  return with_real_scenario(args.files[0], args.sets, specs, env, [&](const auto& validated) {
    return run_cluster_seeds(validated, args, env);
  });
}

std::string cluster_help() {
  ClusterArgs args;
  return cluster_command_line(args).help();
}

}  // namespace ordeal::tools
