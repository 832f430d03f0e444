#include "tools/app/shown_run.hpp"

#include <algorithm>
#include <functional>

#include "tools/app/counterexample_file.hpp"
#include "tools/exec/exec_protocol.hpp"
#include "tools/report/counterexample_text.hpp"
#include "tools/report/html/run_picture.hpp"
#include "tools/report/run_page.hpp"
#include "tools/report/story.hpp"
#include "tools/scenario/print.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/support/atomic_file.hpp"
#include "tools/support/numbers.hpp"
#include "tools/support/suggest.hpp"
#include "tools/support/usage_error.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kKeptEventsMax = 4'000'000;  // more would fill the disk

std::string last_line_of(const RunRecord& record) {
  const std::uint64_t passed = record.expected ? 1 : 0;
  return counts_line(passed, 1 - passed, 0);
}

// Returns the check result for a regression that did not fail, i.e. one that is fixed or stale.
CheckResult check_of(const Replay& replay) {
  CheckResult check;
  check.name = "trigger";
  const std::string reached = grouped(replay.reached) + " of " + counted(replay.runs, "run");
  if (replay.standing == Standing::fixed) {
    check.summary = "reached by " + reached;
    return check;
  }
  check.verdict = RunVerdict::inconclusive;
  check.code = "EVD006";
  check.title = "this regression can no longer detect the failure: " + replay.missing + "; of " +
                counted(replay.runs, "run") + " near it, " + grouped(replay.reached) +
                " reached that state and passed";
  return check;
}

// Saves the run. `page` is the report without its summary line.
void write_folder(RunSession& session, RunFolder& folder, const ReadyScenario& ready,
                  const RunRecord& record, const checkers::History* history,
                  const std::string& page, bool is_newest) {
  const std::filesystem::path told = folder.place();
  folder.keep({record, history, session.arguments(), ready.file,
               for_terminal(session.style(), page) + last_line_of(record)},
              is_newest);
  if (!folder.error().empty()) {
    session.warn(folder.error() + "; the verdict is not affected");
  } else if (folder.place() != told) {
    session.warn("the run is kept in " + folder.place().string() + ": another run now occupies " +
                 told.string());
  }
}

}  // namespace

ShownRun::ShownRun(RunSession& session, const ReadyScenario& ready, std::uint64_t seed,
                   bool lists_decisions, sim::StackPool& stacks)
    : session_(session),
      ready_(ready),
      stacks_(stacks),
      requested_{seed, session.flags().overrides, false, lists_decisions},
      run_(perform(ready, requested_, stacks)) {
  requested_.decisions = false;
}

void ShownRun::conclude(const Replay& replay) {
  RunResult& result = run_.result;
  result.standing = replay.standing;
  if (replay.is_near) {
    result.warnings.push_back("the saved run passes after an edit, but this similar run fails");
  }
  if (replay.standing != Standing::fails) {
    // the check added below covers all runs
    std::erase_if(result.checks, [](const CheckResult& check) {
      return check.verdict == RunVerdict::inconclusive;
    });
    result.checks.push_back(check_of(replay));
    result.verdict = result.checks.back().verdict;
    result.failure.reset();  // e.g. a script that diverged
  }
  const std::int64_t wall_ns = run_.record.wall_ns;
  run_.record = record_of(ready_.scenario, result);
  run_.record.wall_ns = wall_ns;
}

std::uint64_t ShownRun::trace_again(bool keeps_events) {
  if (!keeps_events) return retrace(ready_, requested_, nullptr, stacks_);
  folder_->begin_events();
  traced_ = untraced(ready_, run_.result);
  const OnEvent keep = std::bind_front(&RunFolder::add_event, &*folder_);
  const std::uint64_t digest = ready_.scenario.protocol == kExec
                                   ? recall(run_.result, keep, &*traced_)
                                   : retrace(ready_, requested_, keep, stacks_, &*traced_);
  const bool was_cut_short = RunWatch::interrupted() != 0;
  if (!folder_->finish_events(digest, was_cut_short) && !was_cut_short) {
    session_.warn("no space to save the run's events; " + as_typed("trace") + " regenerates them");
  }
  return digest;
}

void ShownRun::make_again(bool keeps_events) {
  if (ready_.scenario.protocol == kExec) {  // its events were kept, and it was repeated already
    if (keeps_events && !passed()) trace_again(true);
    return;
  }
  const bool is_same = passed() ? begins_alike(ready_, requested_, run_.result, stacks_)
                                : trace_again(keeps_events) == run_.result.digest;
  if (is_same || RunWatch::interrupted()) return;
  break_as_nondeterministic(ready_, requested_, run_, stacks_);
  if (keeps_events) run_.record.digest = run_.result.digest = trace_again(true);
}

void ShownRun::examine(Care care) {
  if (care.keeps) {
    folder_.emplace(session_.flags().runs_dir, ready_.scenario, requested_.seed,
                    requested_.overrides);
  }
  check_determinism();
  if (care.makes_again) {
    make_again(care.keeps && run_.result.event_count <= kKeptEventsMax);
    find_causes(ready_, requested_, run_, stacks_);
    find_waits(ready_, requested_, run_, stacks_);
  }
  find_borders(ready_, run_);
}

std::vector<FaultAttribution> ShownRun::blames() {
  const RunResult& result = run_.result;
  const bool has_time = !session_.is_interrupted() && !RunWatch::interrupted();
  const bool has_few = result.faults.size() <= kBlamedFaultsMax;
  const bool is_wanted = result.verdict == RunVerdict::violation && has_time && has_few;
  if (!is_wanted || is_recorded()) return {};
  RunOptions options;
  options.seed = result.seed;
  options.overrides = requested_.overrides;
  options.stacks = &stacks_;
  options.on_world = RunWatch::hook();
  std::vector<FaultAttribution> blames =
      blame_faults(ready_.scenario, *ready_.spec, result, options);
  if (RunWatch::interrupted()) blames.clear();  // some of the reruns were interrupted
  return blames;
}

// Shrinks a violation automatically, within a small budget.
void ShownRun::find_small_run() {
  const bool has_time = !session_.is_interrupted() && !RunWatch::interrupted();
  const bool is_small = run_.result.standing != Standing::none;
  if (ready_.scenario.protocol == kExec) return;  // external programs are too slow
  if (run_.result.verdict != RunVerdict::violation || !has_time || is_small) return;
  // `sim shrink` searches for longer, so its file is replaced only by a better one.
  std::optional<Scenario> known;
  if (folder_) known = read_small_file(folder_->place() / kSmallFile, *ready_.spec);
  small_ = quick_small_run(alone(ready_.scenario, requested_.seed, requested_.overrides),
                           *ready_.spec, run_.record, known);
  if (!small_ || !folder_ || (known && known->resolved == resolved_text(small_->scenario))) return;
  folder_->add_file(kSmallFile, small_file_text(*small_, *ready_.spec));
}

std::string ShownRun::page(const Style& style, const std::vector<FaultAttribution>& blames) const {
  std::vector<NextCommand> commands;
  if (!passed()) {
    const bool is_kept = folder_ && folder_->error().empty();
    if (is_kept) {
      commands.push_back({"picture", session_.kept_command("open", folder_->reference())});
      commands.push_back({"replay", session_.kept_command("replay", folder_->reference())});
    }
    commands.push_back(
        {"again", session_.again_command(ready_, {requested_.seed, requested_.seed})});
    if (is_kept && small_) {
      commands.push_back({"smaller", as_typed("run ") + (folder_->place() / kSmallFile).string()});
    }
    if (is_kept) commands.push_back({"files", folder_->place().string()});
  }
  return run_page({style, ready_.scenario, run_.result, run_.record, blames, commands,
                   small_ ? small_run_text(small_->scenario, small_->is_minimal) : ""});
}

// Writes the diagram to the directory of a run that did not pass, and to the `--picture` path if
// requested.
void ShownRun::draw(const std::string& page, bool is_shown) {
  const bool is_wanted = is_shown && session_.flags().picture;
  if (!traced_ && is_wanted) traced_ = traced(ready_, requested_, run_.result, stacks_);
  if (!traced_ || RunWatch::interrupted()) return;
  const std::string picture =
      run_picture({ready_.scenario, *ready_.spec, run_.result, run_.record, traced_->space_time,
                   session_.again_command(ready_, {requested_.seed, requested_.seed}), page,
                   small_ ? &*small_ : nullptr, traced_->counts});
  if (folder_) folder_->add_file(kPictureFile, picture);
  if (!is_wanted) return;
  const std::string problem = write_file_atomically(*session_.flags().picture, picture);
  session_.report_picture(problem);
}

void ShownRun::print_outcome(bool is_shown) {
  if (is_shown && session_.is_human() && !session_.flags().quiet) find_small_run();
  const std::vector<FaultAttribution> needed =
      is_shown && !small_ ? blames() : std::vector<FaultAttribution>();
  for (std::size_t i = 0; i < needed.size(); ++i) run_.record.faults[i].needed = needed[i].needed;
  if (is_shown && session_.is_human()) {
    session_.show(session_.flags().quiet
                      ? header_text(session_.style(), ready_.scenario, run_.record) +
                            warnings_text(session_.style(), run_.record)
                      : page(session_.style(), needed));
  }
  if (!is_shown && !folder_) return;
  const std::string plain = page(session_.plain_style(), needed);
  if (is_shown) session_.explain(plain);
  draw(plain, is_shown);
  if (!folder_) return;
  for (const protocols::NodeLog& log : run_.result.logs) {
    if (!log.text.empty()) folder_->add_file(log.node + ".log", log.text);
  }
  write_folder(session_, *folder_, ready_, run_.record, &run_.result.history, plain, is_shown);
  if (!passed() && run_.result.event_count > kKeptEventsMax) {
    session_.warn("seed " + std::to_string(requested_.seed) + " had " +
                  grouped(run_.result.event_count) + " events, more than are kept; " +
                  as_typed("trace") + " regenerates them");
  }
}

void keep_record(RunSession& session, const ReadyScenario& ready, const RunRecord& record,
                 const std::string& page) {
  if (session.flags().keep == Keep::none) return;
  RunFolder folder(session.flags().runs_dir, ready.scenario, record.seed,
                   session.flags().overrides);
  write_folder(session, folder, ready, record, nullptr, page, record.died);
}

void attend_died(RunSession& session, const ReadyScenario& ready, const RunRecord& record) {
  const auto page = [&](const Style& style) {
    return header_text(style, ready.scenario, record) + '\n' + hanging("  ", record.title) +
           "\n  " + padded("again", 9) + session.again_command(ready, {record.seed, record.seed}) +
           '\n';
  };
  if (session.is_human()) session.show(page(session.style()));
  const std::string plain = page(session.plain_style());
  session.explain(plain);
  keep_record(session, ready, record, plain);
}

bool accept_overrides(RunSession& session, const ReadyScenario& ready, const RunRecord& record) {
  if (record.bad_overrides.empty()) return true;
  const Style style =
      style_for(session.env(), session.flags().color, session.env().err_is_terminal);
  for (const RunRecord::BadOverride& bad : record.bad_overrides) {
    const bool by_flag = session.flags().overrides.count(bad.name) != 0;
    report_usage_error({"CLI009", "the override " + bad.name + '=' + bad.value +
                                      (by_flag ? "" : " of " + ready.file) +
                                      " cannot be read: expected " + bad.expected},
                       "", style, session.env());
    session.end_with(by_flag ? ExitCode::usage : ExitCode::invalid_file);
  }
  return false;
}

void warn_of_unused(RunSession& session, const ReadyScenario& ready, std::uint64_t seed,
                    const std::vector<std::string>& unused, sim::StackPool& stacks) {
  if (unused.empty() || RunWatch::interrupted()) return;
  std::vector<std::string> asked;
  const FinishedRun listed = perform(ready, {seed, session.flags().overrides, false, true}, stacks);
  for (const sim::DecisionRecord& decision : listed.result.decisions)
    asked.push_back(decision.name);
  for (const std::string& name : unused) {
    const std::string meant = probably_meant(name, asked);
    session.warn("the override \"" + name + "\" matched no decision in " + ready.scenario.name +
                 (meant.empty() ? "; " + as_typed("run --decisions") + " lists the names"
                                : did_you_mean(meant)));
  }
}

}  // namespace ordeal::tools
