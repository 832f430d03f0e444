#include <cstdlib>
#include <nlohmann/json.hpp>

#include "checkers/text/write_jsonl.hpp"
#include "tools/backends/cluster/cluster_run.hpp"
#include "tools/backends/cluster/served_scenario.hpp"
#include "tools/commands/cluster/real_scenario.hpp"
#include "tools/core/cli/child_modes.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/report/sweep_summary.hpp"
#include "tools/core/run/check_run.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/further_anomalies.hpp"
#include "tools/core/run/verdict.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_session.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/modules.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

// The validated flags of `sim cluster`.
struct ClusterFlags {
  RunFlags run;  // only the seeds, the format and `keep`
  sim::Duration start_timeout = kDefaultStartTimeout;
};

Status read_cluster_flags(const Invocation& call, ClusterFlags& flags) {
  const auto text = call.value(flag::kStartTimeout);
  if (text && (!sim::parse_duration(*text, flags.start_timeout) ||
               flags.start_timeout <= sim::Duration{})) {
    return bad_value("--start-timeout", "a positive duration such as 1s or 500ms", *text);
  }
  flags.run.keep = read_keep(call);
  ORDEAL_TRY(read_output_format(call, flags.run.format));
  return read_seeds(call, call.value(flag::kSeed), flags.run);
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
  const Status written = write_file_atomically(folder / "history.jsonl", [&](auto& out) {
    checkers::write_jsonl(result.history, out);
    return Status();
  });
  return {{"history", written.ok() ? (folder / "history.jsonl").string() : written.error().message},
          {"files", folder.string()}};
}

// Confirms the `needs` of each known failure of `run` by a control run without those faults.
// Returns the folder of the reported run, which is a control run if that has replaced `run`.
std::filesystem::path confirm_on_cluster(Scenario scenario, const protocols::ProtocolSpec& spec,
                                         ClusterRunOptions options, ClusterRun& run) {
  RunResult& result = run.result;
  scenario.seeds = {options.seed, options.seed};
  const std::filesystem::path folder = options.folder;
  std::map<std::set<std::string>, std::vector<FailureKey>> keys_by_kinds;
  for (const RunFailure& failure : result.failures()) {
    const auto kinds = kinds_to_confirm(scenario, failure.key, effective_kinds(result.faults));
    if (!kinds.empty()) keys_by_kinds[kinds].push_back(failure.key);
  }
  for (const auto& [kinds, keys] : keys_by_kinds) {
    if (run.stop_signal != 0) break;
    options.folder = make_cluster_folder(folder, scenario);
    ClusterRun control = run_cluster(without_fault_kinds(scenario, kinds), spec, options);
    keep_cluster_run(options.folder, control.result);
    run.stop_signal = control.stop_signal;
    if (has_new_failure(control.result) && !has_new_failure(result)) {
      keep_cluster_run(folder, result);
      replace_by_control_run(result, std::move(control.result), kinds);
      return options.folder;
    }
    for (const FailureKey& key : keys) {
      if (control.result.has(key)) {
        set_known(key, false, result);
        settle_verdict(scenario, result);
        result.warnings.push_back({"", refuted_text(key, kinds)});
      } else if (control.result.verdict != RunVerdict::pass) {
        add_inconclusive_reason(kPartlyCheckedCode, unconfirmed_text(key, kinds), result);
      }
    }
  }
  return folder;
}

// Runs and reports one seed. Returns its record, or nullopt if it was interrupted without a result.
std::optional<RunRecord> run_cluster_seed(const ValidatedScenario& validated,
                                          const Scenario& scenario,
                                          const std::vector<protocols::Warning>& warnings,
                                          const ClusterFlags& flags, std::uint64_t seed,
                                          int& signal, const Invocation& call) {
  Environment& env = call.env;
  const protocols::ProtocolSpec& spec = *validated.spec;
  ClusterRunOptions options{
      seed,
      call.has(flag::kServer) ? call.values(flag::kServer)
                              : Args{own_program(), kServerFlag, spec.name},
      make_cluster_folder(runs_folder(call.value(flag::kRunsDir), env) + "/cluster", scenario),
      flags.start_timeout, &env.err};
  ClusterRun run = run_cluster(scenario, spec, options);
  RunResult& result = run.result;
  const std::filesystem::path folder = confirm_on_cluster(scenario, spec, options, run);
  account_for_omissions(validated.scenario, scenario, result);
  signal = run.stop_signal;
  const bool has_result = signal == 0 || result.verdict == RunVerdict::violation;
  std::vector<NextCommand> commands;
  const bool has_not_passed = has_result && result.verdict != RunVerdict::pass;
  if (flags.run.keep == Keep::all || (flags.run.keep != Keep::none && has_not_passed)) {
    commands = keep_cluster_run(folder, result);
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
  if (flags.run.format == Format::jsonl) env.out << compact_json(to_json(record)) << std::endl;
  if (flags.run.format != Format::human) return record;
  const Style style = call.out_style();
  env.out << for_terminal(style, cluster_report(scenario, result, record, commands, style))
          << std::flush;
  return record;
}

// Returns the reason why a sweep did not pass, unless the report of its last run gives it.
std::string sweep_failure_text(const SweepSummary& summary, const Style& style) {
  if (summary.is_search())
    return summary.reported_seed() ? "" : hanging("", summary.failures().back().title);
  const std::string reason = summary.failed() == 0 ? summary.evidence_text(style) : "";
  return reason.empty() ? "" : summary.kinds_table(style) + reason;
}

// Runs the seeds up to the first failure, or only one if none can pass. With --json, fills in
// `json`.
ExitCode run_cluster_seeds(const ValidatedScenario& validated, const ClusterFlags& flags,
                           const Invocation& call, Json& json) {
  Environment& env = call.env;
  Scenario scenario = validated.scenario;
  cluster_config_of(scenario);  // rejects external programs first
  const std::vector<protocols::Warning> warnings = restrict_to_real_processes(scenario);
  const std::optional<SeedChoice>& chosen = flags.run.seeds;
  SeedRange seeds = chosen ? chosen->range : scenario.seeds;
  if (!chosen && !scenario.expect.violation) seeds.last = seeds.first;
  const bool is_futile = !scenario.expect.violation && !scenario.expect.inconclusive &&
                         cannot_pass(validated.scenario, scenario);
  SweepSummary summary(scenario, seeds.first, seeds.last);
  for (std::uint64_t seed = seeds.first;; ++seed) {
    int signal = 0;
    const std::optional<RunRecord> record =
        run_cluster_seed(validated, scenario, warnings, flags, seed, signal, call);
    if (!record) {
      env.err << "interrupted; all processes have been stopped\n";
      return interrupted_by(signal);
    }
    if (flags.run.format == Format::json) json["runs"].push_back(to_json(*record));
    summary.add(*record);
    if (summary.is_settled() || summary.failed() != 0 || is_futile || seed == seeds.last) break;
  }
  if (flags.run.format == Format::human) {
    env.out << for_terminal(call.out_style(), sweep_failure_text(summary, call.out_style()));
    env.out << counts_line(summary.passed(), summary.failed(), is_futile ? summary.skipped() : 0, 0,
                           summary.inconclusive(), summary.known());
  }
  for (const KnownFailure& known : scenario.known_failures) {
    const auto matches = [&](const FailureGroup& group) { return known.matches(group.key); };
    if (std::ranges::none_of(summary.kinds(), matches))
      env.err << list_item_line("warning: ", unmatched_text(known, summary.run()));
  }
  summary.add_evidence(json);
  return summary.exit_code();
}

}  // namespace

Result<ExitCode> cmd_cluster(const Invocation& call) {
  ClusterFlags flags;
  ORDEAL_TRY(read_cluster_flags(call, flags));
  return with_real_scenario(call, [&](const ValidatedScenario& validated) {
    Json json = {{"runs", Json::array()}};
    const ExitCode exit = run_cluster_seeds(validated, flags, call, json);
    json["exit"] = static_cast<int>(exit);
    if (flags.run.format == Format::json) call.env.out << json_document("sim-cluster", json);
    return exit;
  });
}

}  // namespace ordeal::tools
