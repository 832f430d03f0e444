#include <chrono>
#include <filesystem>
#include <nlohmann/json.hpp>

#include "tools/analysis/shrink/adoption.hpp"
#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/new_regression.hpp"
#include "tools/analysis/shrink/other_crashes.hpp"
#include "tools/analysis/shrink/regression_source.hpp"
#include "tools/commands/keep/regressions.hpp"
#include "tools/commands/reference/read_reference.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/verdict.hpp"
#include "tools/core/scenario/find_scenario.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/site_source.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/support/json.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/support/utc_text.hpp"
#include "tools/core/support/version.hpp"

namespace ordeal::tools {
namespace {

// Returns the minimal counterexample that `sim shrink` saved in the run's directory, or else the
// run's own scenario with its seed.
Result<ValidatedScenario> smallest_of(const ReferencedRun& run, const Invocation& call) {
  ValidatedScenario validated = run.scenario;
  validated.scenario.seeds = {run.seed, run.seed};
  const std::filesystem::path counterexample =
      run.stored ? run.stored->folder / kCounterexampleFile : std::filesystem::path();
  std::error_code ignored;
  if (counterexample.empty() || !std::filesystem::exists(counterexample, ignored)) return validated;
  const ValidatedScenarios read = ORDEAL_TRY(read_scenarios(
      {counterexample.string()}, {}, call.specs, call.env, call.color(), "nothing was kept"));
  return read.front();
}

// Returns the regression that `run` refreshes.
Result<Scenario> refreshed_regression(const ReferencedRun& run, const Invocation& call) {
  if (call.has(flag::kOutput))
    return usage_error("CLI007", "--refresh and --output exclude each other");
  const Scenario& scenario = run.scenario.scenario;
  const std::optional<Scenario> kept =
      run.stored ? reload_scenario(run.stored->scenario_file, *run.scenario.spec) : std::nullopt;
  if (!kept || !kept->guards || !is_recurrence(*kept, scenario)) {
    return usage_error("CLI007",
                       "--refresh needs a saved run in which the failure of a regression has "
                       "recurred; keep any other run without the flag");
  }
  if (!has_ambiguous_key(*kept->guards)) return *kept;
  return usage_error("CLI007",
                     "--refresh could replace the guarded bug by one in guards.others that differs "
                     "only in its site; keep the run without the flag");
}

// Returns the run in whose scenario the regression will search. A minimal counterexample is too
// small for that, because a harmless edit can put the bug out of its reach.
Result<ReferencedRun> unshrunk_run(const ReferencedRun& run, const Invocation& call) {
  const std::filesystem::path file = run.scenario.file;
  std::filesystem::path folder = run.stored ? run.stored->unshrunk_run : "";
  if (folder.empty() && file.filename() == kCounterexampleFile) folder = file.parent_path();
  const Result<StoredRun> stored = read_run(folder);
  if (!folder.empty() && stored.ok())
    return referenced_run(folder, call.value(flag::kRunsDir), call.color(), call.specs, call.env);
  if (!folder.empty() || run.scenario.scenario.shrunk != Shrunk::partly) {
    call.env.err << list_item_line("warning: ",
                                   "this run has been shrunk, so the regression cannot search the "
                                   "scenario in which the failure was found. If you have the saved "
                                   "run of that scenario, keep it instead");
  }
  return run;
}

// Repeats a run on demand, and at most once.
class RepeatedRun {
 public:
  explicit RepeatedRun(const ReferencedRun& run)
      : scenario_(single_run_scenario(run.scenario.scenario, run.seed, {})) {}

  const RunResult& result() {
    if (!result_) result_ = run_and_confirm(scenario_);
    return *result_;
  }
  RunRecord record() { return record_of(scenario_, result()); }

 private:
  Scenario scenario_;
  std::optional<RunResult> result_;
};

// The programs may have changed since the run was saved, or may be missing from this folder.
Status check_same_failure(const ReferencedRun& run, RepeatedRun& repeated, const Invocation& call) {
  if (!run.stored || run.stored->code.empty() || run.stored->sim != sim_version()) return {};
  const RunRecord record = repeated.record();
  if (!has_failed(repeated.result()) ||
      (record.key.code == run.stored->code &&
       (run.stored->cause.empty() || record.key.cause == run.stored->cause)))
    return {};
  return Error{
      ExitCode::usage,
      call.positionals[0] +
          " now has another failure than the saved one: " + FailurePattern::of(record.key).text() +
          ". Check the programs and the working folder. To keep the new failure, first run " +
          sim_command("run " + shell_quote(run.stored->scenario_yaml())),
      "RUN002"};
}

// A run with several kinds of fault may have two bugs with one key. Only shrinking shows which
// kinds the regression is about.
bool has_unclear_cause(const ReferencedRun& run, RepeatedRun& repeated) {
  std::error_code ignored;
  if (!run.stored || std::filesystem::exists(counterexample_path(run), ignored)) return false;
  if (!run.stored->control_overrides.empty()) return true;  // It still lists the omitted faults.
  return effective_kinds(repeated.result().faults).size() > 1;
}

ExitCode print_outcome(const SavedRegression& kept, const Scenario& regression,
                       const std::string& run, bool is_shrunk, const Invocation& call) {
  Environment& env = call.env;
  const Style style = call.out_style();
  const FailureRate rate = regression.guards->rate;
  if (call.has(flag::kJson)) {
    env.out << json_document("sim-keep",
                             {{"file", kept.file.string()},
                              {"already_kept", kept.already_existed},
                              {"run", run},
                              {"guards_against", regression.about},
                              {"rate", {{"failed", rate.failed}, {"seeds", rate.seeds}}}});
    return ExitCode::ok;
  }
  std::string page = hanging(
      "", (kept.already_existed ? "this run is kept already: " : "kept as ") + kept.file.string());
  page += hanging("  guards against ", regression.about);
  page += hanging("  " + padded("from", 9), run);
  page += hanging(
      "  " + padded("rate", 9),
      grouped(rate.failed) + " of " + counted(rate.seeds, "seed") + " of the original scenario");
  page += command_lines("  " + padded("replay", 9), sim_command("run " + shell_quote(kept.file)));
  if (seeds_for_fix(regression).value_or(UINT64_MAX) > search_budget(regression).seeds)
    page += hanging("  ",
                    "This bug is too rare for guards.budget, so a replay may miss it and cannot "
                    "show a fix. If you can, keep a run of a scenario that fails more often.");
  if (!is_shrunk)
    page +=
        "  This run has not been shrunk; `sim shrink` before `sim keep` gives a smaller file.\n";
  env.out << for_terminal(style, page) << std::flush;
  return ExitCode::ok;
}

void warn_of_lost_source(const std::filesystem::path& source, const protocols::ProtocolSpec& spec,
                         Environment& env) {
  if (!source.has_extension() || reload_scenario(source, spec)) return;  // It may name a protocol.
  env.err << list_item_line("warning: ",
                            source.string() +
                                " is missing or invalid, so the regression will not follow its "
                                "edits. To follow them, set guards.source and run " +
                                sim_command("keep --adopt"));
}

std::string adoption_text(const std::string& file, const Adoption& adoption) {
  if (!adoption.is_changed) return hanging("", file + " is up to date");
  if (adoption.changes.empty()) return hanging("", "updated " + file);
  std::string renamed;
  for (const auto& [before, after] : adoption.renamed_commands)
    renamed += hanging("  renamed ", '`' + before + "` to `" + after + '`');
  return hanging("", "updated " + file) +
         hanging("  adopted ",
                 adoption.is_whole_source
                     ? "the whole scenario, because the saved run does not fit it. The rate of the "
                       "bug is now unknown, so a pass is \"not reproduced\""
                     : joined(adoption.changes, ", ")) +
         renamed;
}

// An update that loses the saved run or rests on a guess needs the user to name the file.
Result<Adoption> adoption_of(const Scenario& regression, bool is_named) {
  Adoption adoption = ORDEAL_TRY(adopt_source_edits(regression));
  const std::string& file = regression.location.file;
  std::string reason;
  for (const auto& [before, after] : adoption.renamed_commands)
    reason = "its command `" + before + "` only seems to have become `" + after + '`';
  if (adoption.is_whole_source)
    reason = "its saved run does not fit the edited scenario and would be lost";
  if (adoption.is_guessed_source)
    reason = "its scenario only seems to have become " + adoption.regression.guards->source;
  if (is_named || reason.empty()) return adoption;
  return Error{ExitCode::usage,
               file + " was not changed, because " + reason +
                   ". To update it anyway: " + sim_command("keep --adopt " + shell_quote(file))};
}

Result<ExitCode> adopt_edits(const Invocation& call) {
  if (call.has(flag::kRefresh) || call.has(flag::kOutput))
    return usage_error("CLI007", "--adopt excludes --refresh and --output");
  std::vector<std::string> files;
  for (const auto& file : list_scenario_files(call.positionals[0])) files.push_back(file);
  const bool is_named = files.empty();
  if (is_named) files = call.positionals;
  const ValidatedScenarios loaded = ORDEAL_TRY(
      read_scenarios(files, {}, call.specs, call.env, call.color(), "nothing was changed"));
  std::map<std::string, Adoption> adoptions;
  ExitCode exit = ExitCode::ok;
  for (const ValidatedScenario& validated : loaded) {
    const Scenario& scenario = validated.scenario;
    if (!scenario.guards) continue;
    const Result<Adoption> adoption = adoption_of(scenario, is_named);
    if (adoption.ok()) {
      adoptions[scenario.location.file] = *adoption;
    } else {
      exit = call.report(adoption.error());
    }
  }
  if (adoptions.empty() && exit == ExitCode::ok)
    return usage_error("CLI007", "--adopt needs a regression, or a folder with regressions");
  Json results = Json::array();
  for (const auto& [file, adoption] : adoptions) {
    if (adoption.is_changed)
      ORDEAL_TRY(
          rewrite_regression(file, adoption.regression, adoption.regression.backend->spec()));
    results.push_back({{"file", file},
                       {"updated", adoption.is_changed},
                       {"changes", adoption.changes},
                       {"whole_source", adoption.is_whole_source}});
    if (!call.has(flag::kJson))
      call.env.out << for_terminal(call.out_style(), adoption_text(file, adoption));
  }
  if (call.has(flag::kJson)) call.env.out << json_document("sim-adopt", {{"regressions", results}});
  return exit;
}

}  // namespace

Result<ExitCode> cmd_keep(const Invocation& call) {
  if (call.has(flag::kAdopt)) return adopt_edits(call);
  const WatchedRun run = ORDEAL_TRY(read_reference(call));
  RunFlags flags;
  ORDEAL_TRY(read_jobs(call, flags));
  std::optional<Scenario> former;
  if (call.has(flag::kRefresh)) former = ORDEAL_TRY(refreshed_regression(run, call));
  RepeatedRun repeated(run);
  ORDEAL_TRY(check_same_failure(run, repeated, call));
  const ReferencedRun found_in = ORDEAL_TRY(unshrunk_run(run, call));
  // A regression must not grow with each refresh. If nothing smaller is found, the run is kept as
  // it is.
  if (former || has_unclear_cause(run, repeated))
    std::ignore =
        shrink_to_file(run, call.positionals[0], counterexample_path(run), flags, call.env);
  const ValidatedScenario validated = ORDEAL_TRY(smallest_of(run, call));
  std::optional<Scenario> regression = new_regression(
      validated.scenario, single_run_scenario(found_in.scenario.scenario, found_in.seed, {}),
      flags.jobs);
  if (const int signal = Watchdog::interrupted()) return interrupted_by(signal);
  if (!regression) {
    const RunRecord record = record_of(validated.scenario, run_and_confirm(validated.scenario));
    return Error{ExitCode::usage,
                 call.positionals[0] + " does not fail: there is nothing to keep" +
                     violation_advice(record.key.code),
                 "RUN002"};
  }
  const auto today = std::chrono::floor<std::chrono::days>(std::chrono::system_clock::now());
  const std::string name = run.scenario.scenario.name + '@' + std::to_string(run.seed);
  const std::string since =
      "Kept " + utc_text(today) + " with sim " + sim_version() + ", of " + name + '.';
  const std::string folder = call.value(flag::kOutput).value_or("regressions");
  if (former) {
    regression->name = former->name;
    regression->known_failures = former->known_failures;
    copy_choices_of_user(*former->guards, *regression->guards);
  }
  const std::optional<StoredRun>& stored = found_in.stored;
  const std::filesystem::path source = stored ? stored->scenario_file : run.scenario.file;
  RegressionGuard& guards = *regression->guards;
  for (const std::string& site : {guards.site, without_caller(guards.site)}) {
    guards.site_source = source_of_site(site, source.parent_path());
    if (!guards.site_source.empty()) break;
  }
  record_stated_settings(*regression, found_in.scenario.scenario);
  record_source(*regression, source, former ? source.parent_path().string() : folder,
                stored ? stored->source_text : "");
  Scenario untitled = *regression;
  untitled.about.clear();  // The comments of the file have it.
  const SavedRegression kept =
      ORDEAL_TRY(former ? rewrite_regression(run.stored->scenario_file, untitled, *validated.spec)
                        : save_regression(folder, *regression, since, *validated.spec));
  warn_of_lost_source(source, *validated.spec, call.env);
  return print_outcome(kept, *regression, run.stored ? folder_of_run(run).string() : name,
                       !run.stored || validated.file != run.scenario.file, call);
}

}  // namespace ordeal::tools
