#include "tools/core/session/sweep_failures.hpp"

#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/streamed_check.hpp"
#include "tools/core/scenario/site_source.hpp"
#include "tools/core/session/detailed_run.hpp"

namespace ordeal::tools {
namespace {

// Returns the pattern that is least affected by edits, but covers no other failure among `groups`.
FailurePattern pattern_for(const FailureGroup& group, const std::vector<FailureGroup>& groups,
                           const std::filesystem::path& scenario_file) {
  FailurePattern pattern = FailurePattern::of(group.key);
  const std::string &whole = group.key.site, inner = without_caller(whole);
  for (const std::string& site : {without_columns(inner), inner, without_columns(whole), whole}) {
    const auto is_covered = [&](const FailureGroup& other) {
      return other.key != group.key && pattern.matches(other.key);
    };
    if (std::ranges::any_of(groups, is_covered)) pattern.site = site;
  }
  pattern.source = source_of_site(pattern.site, scenario_file.parent_path());
  return pattern;
}

}  // namespace

void classify_failures(FailureClassifier& classifier, const ValidatedScenario& validated,
                       const RunFlags& flags, const SweepOptions& sweep, RunRecord& record) {
  if (!is_shrinkable(record) || record.has(FailurePattern{std::string(kStallCode)}) ||
      record.determinism > protocols::Determinism::lockstep)
    return;
  const Reproducer in_new_process([&](const Variation& variation) {
    SweepOptions single = sweep;
    single.run = [&](std::uint64_t seed) {
      use_probes(record.has(FailurePattern{std::string(kBrokenRun)}));
      Scenario scenario = validated.for_seed(seed).scenario;
      // A run that has ended at its failure might otherwise go on for a day.
      scenario.run_time =
          std::min(scenario.run_time, sim::Duration(record.simulated_ns) + kLongRun);
      return Reproducer(scenario, *validated.spec, record, flags.overrides).run(variation).record;
    };
    if (Watchdog::interrupted()) return Reproduction();
    return Reproduction{.record = run_alone(single, record.seed).value_or(RunRecord())};
  });
  classifier.classify(record, in_new_process, validated.scenario.known_failures);
}

void report_each_failure(RunSession& session, const ValidatedScenario& validated,
                         const SweepSummary& summary, sim::StackPool& stacks) {
  constexpr int kRunsMax = 20;  // Further failures get the command that saves them.
  const RunFlags& flags = session.flags();
  std::vector<FailureGroup> groups = summary.failures();
  std::erase_if(groups,
                [](const FailureGroup& group) { return group.verdict < RunVerdict::broken; });
  if (groups.size() < 2 || summary.is_search()) return;
  std::string text = "  The key of each failure, and a run that shows it:\n";
  int runs = 0;
  for (const FailureGroup& group : groups) {
    const ValidatedScenario own = validated.for_group(group);
    const std::uint64_t seed = group.first_seed;
    bool is_saved = flags.keep != Keep::none;
    if (is_saved && own.scenario.focus != validated.scenario.focus) {
      is_saved = !session.is_interrupted() && !Watchdog::interrupted() && ++runs <= kRunsMax;
      if (is_saved) {
        ExecuteOptions options{.seed = seed, .overrides = flags.overrides};
        options.is_reported = true;
        options.caches_events = keeps_events_for_report(own.scenario);
        DetailedRun run(session, own, execute_run(own, options, stacks), stacks);
        is_saved = !Watchdog::interrupted();
        if (is_saved) run.save_report();
      }
    }
    const auto folder =
        run_folder(flags.runs_dir, single_run_scenario(own.scenario, seed, flags.overrides));
    text += "    " + pattern_for(group, groups, validated.file).text() + group.needs_text() + '\n' +
            command_lines("      ", is_saved ? session.saved_run_command(
                                                   "run", own.scenario.name + '@' +
                                                              folder.filename().string())
                                             : session.rerun_command(own, {seed, seed}));
  }
  if (!flags.quiet) session.report([&](const Style&) { return text; });
}

bool explains_worker_death(const RunRecord& record) {
  return record.verdict > RunVerdict::inconclusive ||
         std::ranges::any_of(record.failures, [](const RunFailure& each) {
           return each.is_known && each.key.check.empty();
         });
}

void mark_unrepeatable(const Scenario& scenario, const SweepOptions& sweep, RunRecord& record,
                       const RunRecord& alone, const std::string& title) {
  const std::optional<RunRecord> again = run_alone(sweep, record.seed);
  const bool is_state = !again || again->digest == alone.digest;
  const std::string text =
      "seed " + std::to_string(record.seed) + " fails in the sweep and " +
      (alone.verdict == RunVerdict::pass && alone.failures.empty() ? "passes"
                                                                   : "ends differently") +
      " alone: " +
      (is_state ? "state survives between runs. Look for static and global variables, including "
                  "the state of rand()."
                : "the code under test is nondeterministic. Look for real clocks and "
                  "uninitialized memory.") +
      " In the sweep: " + title;
  record = record_of_crash(scenario, record.seed, "unrepeatable", text,
                           is_state ? kSurvivingStateCode : kNondeterministicCode);
}

}  // namespace ordeal::tools
