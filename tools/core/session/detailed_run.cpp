#include "tools/core/session/detailed_run.hpp"

#include <algorithm>
#include <functional>

#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/run/verdict.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/modules.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/result.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kKeptEventsMax = 4'000'000;  // more would fill the disk

// Completes the list of log files. `folder` is null if the run is not saved.
void locate_log_files(const RunFolder* folder, std::vector<protocols::Diagnostic>& diagnostics) {
  const auto lists_files = [](const auto& each) { return each.kind == SectionKind::log_files; };
  if (folder == nullptr) std::erase_if(diagnostics, lists_files);
  for (protocols::Diagnostic& each : diagnostics) {
    if (!lists_files(each)) continue;
    for (std::string& name : each.lines) name = folder->path() / name;
  }
}

// Returns true for an inconclusive run with a known failure and no sign of another bug.
bool lacks_only_evidence(const Scenario& scenario, const RunResult& result) {
  return result.verdict == RunVerdict::inconclusive &&
         (!result.failure || result.is_failure_known) &&
         std::ranges::any_of(result.failures(), &RunFailure::is_known) &&
         !suspects_other_failure(scenario, result);
}

// Saves the run. `report_text` is the report without its summary line.
void write_folder(RunSession& session, RunFolder& folder, const ValidatedScenario& validated,
                  const RunRecord& record, const checkers::History* history,
                  const std::string& report_text, bool is_newest,
                  std::optional<sim::Time> before_failure = {}) {
  const bool is_known =
      record.expected && record.verdict == RunVerdict::pass && !record.failures.empty();
  const std::string counts =
      counts_line(record.expected && !is_known, !record.expected, 0, 0, 0, is_known);
  const std::filesystem::path announced = folder.path();
  const Status kept =
      folder.keep({record, history, session.arguments(), validated.file,
                   for_terminal(session.style(), report_text) + counts, before_failure},
                  is_newest);
  session.warn_if_failed(kept);
  if (folder.displaced() && record.key.code != kNondeterministicCode) {
    session.warn("this run differs from the failure that was saved for its seed, which is now in " +
                 folder.displaced()->string());
  }
  if (kept.ok() && folder.path() != announced) {
    session.warn("the run is kept in " + folder.path().string() + ": another run now occupies " +
                 announced.string());
  }
}

}  // namespace

DetailedRun::DetailedRun(RunSession& session, const ValidatedScenario& validated,
                         std::uint64_t seed, bool lists_decisions, sim::StackPool& stacks)
    : DetailedRun(
          session, validated,
          execute_run(validated, {seed, session.flags().overrides, false, lists_decisions, true},
                      stacks),
          stacks) {}

DetailedRun::DetailedRun(RunSession& session, const ValidatedScenario& validated, FinishedRun run,
                         sim::StackPool& stacks)
    : session_(session),
      validated_(validated),
      stacks_(stacks),
      requested_{run.result.seed, session.flags().overrides, false, false, true},
      run_(std::move(run)) {
  for (const auto& [name, value] : run_.result.choices.added_overrides)
    requested_.overrides[name] = value;
}

void DetailedRun::conclude(const RegressionResult& replay) {
  RunResult& result = run_.result;
  // Nondeterministic programs may pass in the replay and fail in this repetition of it.
  const bool fails = replay.regression_status == RegressionStatus::fails ||
                     result.verdict == RunVerdict::violation;
  result.regression_status = fails ? RegressionStatus::fails : replay.regression_status;
  result.warnings.insert(result.warnings.end(), replay.warnings.begin(), replay.warnings.end());
  replay_ = &replay;
  // The recurrence of a known bug needs no other evidence. Without a failure, the checks added
  // below cover all runs.
  if (!fails || lacks_only_evidence(validated_.scenario, result)) {
    std::erase_if(result.checks, [](const CheckResult& check) {
      return check.verdict == RunVerdict::inconclusive;
    });
    result.checks.insert(result.checks.end(), replay.evidence.begin(), replay.evidence.end());
    const bool is_stale = replay.regression_status == RegressionStatus::stale;
    result.verdict = is_stale ? RunVerdict::inconclusive : RunVerdict::pass;
    // A script may have diverged. A known crash remains, because reruns must stop before it.
    if (!result.is_failure_known) result.failure.reset();
  }
  run_.update_record(validated_.scenario);
}

RunAnalysis& DetailedRun::analysis() {
  if (analysis_) return *analysis_;
  const ModuleNotice notice(header_text(session_.plain_style(), validated_.scenario, record()));
  analysis_ = analyze_run(validated_, requested_, run_, stacks_);
  return *analysis_;
}

std::uint64_t DetailedRun::trace_again(bool keeps_events) {
  if (!keeps_events) return retrace(validated_, requested_, run_.result, nullptr, stacks_);
  folder_->begin_events();
  is_traced_ = true;
  const std::uint64_t digest = analysis().trace(std::bind_front(&RunFolder::add_event, &*folder_));
  const bool was_cut_short = Watchdog::interrupted() != 0;
  if (!folder_->finish_events(digest, was_cut_short) && !was_cut_short) {
    session_.warn("no space to save the run's events; " + sim_command("trace") +
                  " regenerates them");
  }
  return digest;
}

void DetailedRun::rerun(bool keeps_events) {
  if (validated_.scenario.determinism() == protocols::Determinism::unchecked) {
    // Its events were kept, and it was repeated already.
    if (keeps_events && !passed()) trace_again(true);
    return;
  }
  const bool is_slow_failure =
      validated_.scenario.server_traits().has_slow_runs && record().verdict != RunVerdict::pass;
  const auto repeat = [&] {
    return is_slow_failure && !keeps_events ? analysis().trace(nullptr) : trace_again(keeps_events);
  };
  const bool is_same = passed() && !is_slow_failure
                           ? is_repeatable(validated_, requested_, run_.result, stacks_)
                           : repeat() == run_.result.trace.digest;
  if (is_same || Watchdog::interrupted()) return;
  mark_nondeterministic(validated_, requested_, run_, stacks_);
  if (keeps_events) run_.record.digest = run_.result.trace.digest = trace_again(true);
}

void DetailedRun::confirm_failure() {
  const bool has_failed = record().verdict > RunVerdict::inconclusive;
  const bool depends_on_machine =
      validated_.scenario.determinism() == protocols::Determinism::same_machine;
  if (!depends_on_machine || !has_failed || record().key.code == kNondeterministicCode) return;
  if (trace_again(false) == run_.result.trace.digest || Watchdog::interrupted()) return;
  mark_nondeterministic(validated_, requested_, run_, stacks_);
}

void DetailedRun::sample_determinism() {
  if (validated_.scenario.determinism() == protocols::Determinism::unchecked)
    return check_exec_determinism(validated_, requested_, run_, stacks_);
  const bool is_external = validated_.scenario.traits().runs_processes;
  if (is_external && record().verdict > RunVerdict::inconclusive) return;  // see confirm_failure()
  if (is_repeatable(validated_, requested_, run_.result, stacks_) || Watchdog::interrupted())
    return;
  mark_nondeterministic(validated_, requested_, run_, stacks_);
}

// A control run is saved in the place of the seed's run, whose scenario leads to it again.
void DetailedRun::create_folder() {
  sim::Overrides overrides = requested_.overrides;
  for (const auto& [name, value] : record().control_overrides) overrides.erase(name);
  folder_.emplace(session_.flags().runs_dir, validated_.scenario, requested_.seed, overrides);
}

void DetailedRun::examine(ExamineOptions examine_options) {
  if (examine_options.saves) create_folder();
  check_exec_determinism(validated_, requested_, run_, stacks_);
  if (!examine_options.reruns) confirm_failure();
  if (examine_options.reruns) {
    rerun(examine_options.saves && run_.result.trace.event_count <= kKeptEventsMax);
    if (record().verdict != RunVerdict::pass) analysis().explain();
  }
  classify_histories(validated_, run_);
  locate_log_files(folder_ ? &*folder_ : nullptr, run_.result.protocol.diagnostics);
}

void DetailedRun::save_report() {
  analysis().explain();
  classify_histories(validated_, run_);
  create_folder();
  locate_log_files(&*folder_, run_.result.protocol.diagnostics);
  print_outcome(false);
}

std::vector<FaultAttribution> DetailedRun::attributions() {
  const RunResult& result = run_.result;
  const bool has_time = !session_.is_interrupted() && !Watchdog::interrupted();
  const bool has_few = result.faults.size() <= attributed_faults_max(validated_.scenario);
  const bool is_wanted = is_shrinkable(record()) && has_time && has_few;
  if (!is_wanted || is_nondeterministic()) return {};
  std::vector<FaultAttribution> attributions = blame_faults(
      {validated_.scenario, *validated_.spec, record(), requested_.overrides}, record());
  if (Watchdog::interrupted()) attributions.clear();  // some of the reruns were interrupted
  return attributions;
}

// Shrinks a failure automatically, within a small budget.
void DetailedRun::find_counterexample() {
  const bool has_time = !session_.is_interrupted() && !Watchdog::interrupted();
  const bool is_small = run_.result.regression_status != RegressionStatus::none;
  if (validated_.scenario.traits().runs_processes) return;  // external programs are too slow
  if (!is_shrinkable(record()) || !has_time || is_small) return;
  counterexample_ = analysis().shrink(folder_ ? &*folder_ : nullptr, session_.flags().jobs);
}

std::vector<NextCommand> DetailedRun::next_commands() const {
  const NextCommand again = {
      "again", session_.rerun_command(validated_, {requested_.seed, requested_.seed})};
  std::vector<NextCommand> commands;
  if (replay_ != nullptr && replay_->can_adopt)
    commands.push_back({"adopt", sim_command("keep --adopt " + shell_quote(validated_.file))});
  if (passed()) {
    if (replay_ != nullptr && replay_->longer_budget != 0)
      commands.push_back({"longer", again.command + " --set guards.budget=" +
                                        std::to_string(replay_->longer_budget)});
    return commands;
  }
  commands.insert(commands.begin(), again);
  if (!folder_ || !folder_->status().ok()) return commands;
  const auto on_run = [&](const char* purpose, const char* verb) {
    return NextCommand{purpose, session_.saved_run_command(verb, folder_->reference())};
  };
  commands.insert(commands.begin(), {on_run("diagram", "open"), on_run("replay", "replay")});
  if (!counterexample_.empty()) {
    commands.push_back(
        {"smaller",
         sim_command("run ") + shell_quote((folder_->path() / kCounterexampleFile).string())});
  }
  if (validated_.fuzzer && is_shrinkable(record())) {
    commands.insert(commands.end(), {on_run("shrink", "shrink"), on_run("keep", "keep")});
  } else if (validated_.scenario.traits().runs_processes && !is_nondeterministic() &&
             is_shrinkable(record())) {
    commands.push_back(on_run("smaller", "shrink"));
  }
  if (replay_ != nullptr && replay_->can_refresh)
    commands.push_back(on_run("refresh", "keep --refresh"));
  if (record().crash) commands.push_back(on_run("debug", "replay --gdb"));
  commands.push_back({"files", folder_->path().string()});
  return commands;
}

std::string DetailedRun::report_text(const Style& style,
                                     const std::vector<FaultAttribution>& attributions) const {
  const std::vector<NextCommand> commands = next_commands();
  return run_report({style, validated_.scenario, run_.result, run_.record, attributions, commands,
                     counterexample_});
}

// Writes the diagram to the directory of a run that did not pass, and to the `--diagram` path if
// requested.
void DetailedRun::draw(const std::string& report_text, bool is_shown) {
  const bool is_wanted = is_shown && session_.flags().diagram;
  if (!is_traced_ && !is_wanted) return;
  if (!is_traced_) analysis().trace(nullptr);
  if (Watchdog::interrupted()) return;
  const std::string diagram = analysis().html_report(
      session_.rerun_command(validated_, {requested_.seed, requested_.seed}), report_text);
  if (folder_) folder_->add_file(kHtmlReportFile, diagram);
  if (is_wanted) session_.report_diagram(write_file_atomically(*session_.flags().diagram, diagram));
}

void DetailedRun::print_outcome(bool is_shown) {
  // Shrinking the expected violations would take three quarters of the time of a suite.
  const bool is_routine = record().expected && session_.is_suite();
  if (is_shown && session_.is_human() && !session_.flags().quiet && !is_routine)
    find_counterexample();
  if (is_shown && analysis_ && !is_routine && !session_.is_interrupted())
    analysis_->reduce_losses();
  const std::vector<FaultAttribution> needed =
      is_shown && counterexample_.empty() ? attributions() : std::vector<FaultAttribution>();
  add_attributions(needed, run_.record);
  if (is_shown && session_.is_human()) {
    session_.show(session_.flags().quiet
                      ? header_text(session_.style(), validated_.scenario, run_.record) +
                            warnings_text(session_.style(), run_.record)
                      : report_text(session_.style(), needed));
  }
  if (!is_shown && !folder_) return;
  const std::string plain = report_text(session_.plain_style(), needed);
  if (is_shown) session_.explain(plain);
  draw(plain, is_shown);
  if (!folder_) return;
  for (const protocols::NodeLog& log : run_.result.protocol.logs) {
    if (!log.text.empty()) folder_->add_file(log.node + ".log", log.text);
  }
  const checkers::History* history =
      run_.result.clients.streamed_report ? nullptr : &run_.result.history;
  write_folder(session_, *folder_, validated_, run_.record, history, plain, is_shown,
               instant_before_failure(run_.result));
  if (!passed() && run_.result.trace.event_count > kKeptEventsMax) {
    session_.warn("seed " + std::to_string(requested_.seed) + " had " +
                  grouped(run_.result.trace.event_count) + " events, more than are kept; " +
                  sim_command("trace") + " regenerates them");
  }
}

bool is_saved(const RunSession& session, const ValidatedScenario& validated,
              const RunRecord& record) {
  const Scenario run =
      single_run_scenario(validated.scenario, record.seed, session.flags().overrides);
  const Result<StoredRun> stored = read_run(run_folder(session.flags().runs_dir, run));
  std::error_code ignored;
  return stored.ok() && stored->digest == record.digest &&
         stored->verdict == run_verdict_text(record.verdict) &&
         std::filesystem::exists(stored->history_file(), ignored);
}

void save_record(RunSession& session, const ValidatedScenario& validated, const RunRecord& record,
                 const std::string& report_text) {
  if (session.flags().keep == Keep::none) return;
  if (!record.died && is_saved(session, validated, record)) return;
  RunFolder folder(session.flags().runs_dir, validated.scenario, record.seed,
                   session.flags().overrides);
  write_folder(session, folder, validated, record, nullptr, report_text, record.died);
}

void report_crashed_run(RunSession& session, const ValidatedScenario& validated,
                        const RunRecord& record, SeedRange sweep) {
  const std::string lead = record.key.code.empty() ? "  " : "error[" + record.key.code + "]: ";
  // Such a failure needs the seeds that ran before it, in one process.
  const std::string again = record.key.code == kSurvivingStateCode
                                ? session.rerun_command(validated, sweep) + " -j 1"
                                : session.rerun_command(validated, {record.seed, record.seed});
  const std::string plain = session.report([&](const Style& style) {
    return header_text(style, validated.scenario, record) + '\n' + hanging(lead, record.title) +
           "\n  " + padded("again", 9) + again + '\n';
  });
  save_record(session, validated, record, plain);
}

bool accept_overrides(RunSession& session, const ValidatedScenario& validated,
                      const RunRecord& record) {
  if (record.bad_overrides.empty()) return true;
  const Style style =
      style_for(session.env(), session.flags().color, session.env().err_is_terminal);
  for (const sim::BadOverride& bad : record.bad_overrides) {
    const bool by_flag = session.flags().overrides.count(bad.name) != 0;
    const Error error{by_flag ? ExitCode::usage : ExitCode::invalid_file,
                      "the override " + bad.name + '=' + bad.value +
                          (by_flag ? "" : " of " + validated.file) + " cannot be read: expected " +
                          bad.expected,
                      "CLI009"};
    session.env().err << error_text(error, style);
    session.end_with(error.exit);
  }
  return false;
}

void warn_about_unused_overrides(RunSession& session, const ValidatedScenario& validated,
                                 std::uint64_t seed, const std::vector<std::string>& unused,
                                 sim::StackPool& stacks) {
  if (unused.empty() || Watchdog::interrupted()) return;
  const FinishedRun listed =
      execute_run(validated, {seed, session.flags().overrides, false, true}, stacks);
  const std::vector<std::string> asked = spec_names(listed.result.choices.decisions);
  for (const std::string& name : unused) {
    const std::string meant = nearest_or_completion(name, asked);
    const std::string text =
        "the override \"" + name + "\" matched no decision in " + validated.scenario.name +
        (meant.empty() ? "; " + sim_command("run --decisions") + " lists the names"
                       : did_you_mean(meant));
    session.warn(text);
    session.record_warnings("  warning: " + text + '\n');
  }
}

}  // namespace ordeal::tools
