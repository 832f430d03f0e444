#include <algorithm>
#include <chrono>
#include <map>
#include <set>

#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/combinations.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/program_coverage.hpp"
#include "tools/core/session/campaign_state.hpp"
#include "tools/core/session/crash_handler.hpp"
#include "tools/core/session/detailed_run.hpp"
#include "tools/core/session/failed_trunks.hpp"
#include "tools/core/session/fuzzing.hpp"
#include "tools/core/session/progress.hpp"
#include "tools/core/session/run_seeds.hpp"
#include "tools/core/session/sweep_failures.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/sweep/sweep.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kKeptOfAKind = 3;  // runs saved per kind, unless saves_in_workers()
// One seed in this many is run twice, which costs 3% of the time.
constexpr std::uint64_t kDeterminismSampleEvery = 32;
// Likewise with snapshots, where a repetition costs as much as several runs.
constexpr std::uint64_t kBranchSampleEvery = 128;
constexpr const char* kNoSnapshotCode = "EVD044";

// The state of a sweep over one scenario's seeds.
class SweepRunner {
 public:
  SweepRunner(RunSession& session, const ValidatedScenario& validated, const SeedChoice& seeds)
      : session_(session),
        validated_(validated),
        seeds_(seeds),
        campaign_(session, validated, seeds_),
        origin_(session.origin_of(validated.scenario)),
        stacks_(validated.scenario.stack_size),
        branches_(validated.fuzzer != nullptr),
        summary_(validated.scenario, seeds_.range.first, seeds_.range.last),
        progress_(session.env(), session.flags().progress, session.style().color,
                  validated.scenario.name, summary_.planned(), seeds.until) {
    for (const auto& [name, value] : session.flags().overrides) unused_.push_back(name);
    if (validated.fuzzer) summary_.expect_fuzzing(reachable_by(*validated.fuzzer));
    if (!session.flags().results.empty() && !session.shard_results().has(origin_)) {
      session.warn("--results has no run of " + validated.scenario.name +
                   " in its current form: all seeds are run again");
    }
  }

  void go() {
    crash_context() = {&session_, &validated_, &summary_};
    sweep_ = sweep_options();
    omit_branches_of_failed_trunks(validated_, sweep_, [this](const RunRecord& placeholder) {
      campaign_.add(placeholder);
      session_.flags().shard ? session_.add_run(validated_, placeholder) : summary_.omit();
    });
    const std::vector<std::uint64_t> merged = session_.merged_seeds(validated_.scenario);
    const SweepEnd end = merged.empty() ? run_sweep(sweep_) : merge(merged);
    if (end == SweepEnd::interrupted) session_.interrupt(Watchdog::interrupted());
    Watchdog::limit_time({});
    progress_.finish();
    if (session_.flags().shard) return session_.commit();
    if (!refused_) conclude(end == SweepEnd::interrupted);
  }

 private:
  SweepOptions sweep_options() {
    SweepOptions many;
    many.first = seeds_.range.first;
    many.last = seeds_.range.last;
    campaign_.add_earlier_seeds(many);
    many.stride = seeds_.stride;
    many.block_size = seeds_.block_size;
    if (uses_snapshots()) many.group_size = kSeedsPerTrunk;
    many.processes = session_.flags().jobs;
    many.until = seeds_.until;
    many.stall_seconds = session_.flags().stall_limit(validated_.scenario);
    many.probes = session_.flags().keep == Keep::all;  // for the logs
    many.run = [this](std::uint64_t seed) { return run(seed); };
    many.known = [this](std::uint64_t seed) {
      return session_.shard_results().find(origin_, seed, seeds_.range);
    };
    many.repeated = [this](RunRecord& record, const WorkerDeath& death) {
      if (explains_worker_death(record)) return;
      const std::string text = "the process that ran it " + death.text;
      if (!death.was_killed)
        return mark_unrepeatable(validated_.scenario, sweep_, record, record, "it crashed");
      session_.warn("seed " + std::to_string(record.seed) + " was repeated, because " + text);
    };
    many.died = [this](std::uint64_t seed, const std::string& message) {
      return record_of_crash(validated_.scenario, seed, "the process that ran it",
                             "the process that ran it " + message);
    };
    many.take = [this](RunRecord&& record) {
      return take(needs_verification(record) ? verified(record) : std::move(record));
    };
    many.tick = [this](std::uint64_t finished) { return tick(finished); };
    if (!seeds_.until || summary_.is_search()) return many;
    many.runaway = [this](std::uint64_t seed, sim::Duration time) {
      return record_without_verdict(validated_.scenario, seed,
                                    "the run or its check was ended after " +
                                        wall_text(time.count()) +
                                        "; look for an endless loop, or allow more time with --for",
                                    kRunawayCode);
    };
    return many;
  }

  SweepEnd merge(const std::vector<std::uint64_t>& seeds) {
    Watchdog::limit_time({});
    seeds_.range = {seeds.front(), seeds.back()};
    seeds_.until = std::chrono::steady_clock::now();
    summary_.replan(seeds_.range, session_.shard_results().sources().at(origin_).missing_shards());
    for (const std::uint64_t seed : seeds) {
      if (!sweep_.take(sweep_.known(seed).value())) return SweepEnd::enough;
    }
    return SweepEnd::all;
  }

  // Returns the scenario that `seed` runs. It is valid until the next call.
  const ValidatedScenario& scenario_of(std::uint64_t seed) {
    if (!validated_.fuzzer) return validated_;
    crash_context().validated = &drawn_.emplace(validated_.for_seed(seed));
    return *drawn_;
  }

  // Saving a run takes all of its events.
  bool uses_snapshots() const {
    const Scenario& scenario = validated_.scenario;
    return scenario.server_traits().has_process_snapshots && scenario.branch.is_enabled &&
           (validated_.fuzzer || has_trunk(scenario)) && session_.flags().keep != Keep::all;
  }

  // Runs of servers are few and expensive, so each failure is saved by the process that ran it.
  bool saves_in_workers() const {
    const RunFlags& flags = session_.flags();
    return validated_.scenario.server_traits().has_slow_runs && flags.results.empty() &&
           (flags.keep == Keep::automatic || flags.keep == Keep::fail);
  }

  bool is_failure(const RunRecord& record) const {
    return !record.expected && !summary_.sets_aside(record) &&
           (record.died || !summary_.is_search());
  }

  // A branch that fails or is sampled is repeated without the snapshot, and that run counts.
  RunRecord run(std::uint64_t seed) {
    const ValidatedScenario& own = scenario_of(seed);
    // Only a later branch can show that an earlier one has left traces.
    const std::uint64_t offset = uses_snapshots() && !session_.flags().shard
                                     ? std::min<std::uint64_t>(seed_count(seeds_.range) - 1, 3)
                                     : 0;
    const std::uint64_t period = uses_snapshots() ? kBranchSampleEvery : kDeterminismSampleEvery;
    const bool is_sampled = seed == seeds_.range.first + offset || sim::fold(0, seed) % period == 0;
    ExecuteOptions requested{seed, session_.flags().overrides, false, false, true};
    requested.caches_events = saves_in_workers() && keeps_events_for_report(own.scenario);
    const auto must_save = [&](const RunRecord& record) {
      return saves_in_workers() && is_failure(record) && !is_saved(session_, own, record);
    };
    const auto is_final = [&](const RunRecord& record) {
      return !is_sampled && !needs_confirmation(own.scenario, record);
    };
    std::optional<RunRecord> branch;
    if (uses_snapshots()) {
      branch = execute_branch(own, requested, stacks_, branches_, [&](const FinishedRun& run) {
        if (!run.result.trace.events.empty() && is_final(run.record) && must_save(run.record))
          DetailedRun(session_, own, run, stacks_).save_report();
        return summary_of(own, run.result, run.record);
      });
      if (branch && is_final(*branch) && !must_save(*branch)) return *branch;
      if (branch && branch->verdict == RunVerdict::violation)
        confirmed_.emplace(trunk_seed(own.scenario, seed), branch->key);
    }
    DetailedRun run(session_, own, execute_run(own, requested, stacks_), stacks_);
    const bool is_confirmed = branch && branch->digest == run.record().digest;
    if (is_sampled && !is_confirmed) run.sample_determinism();
    if (session_.flags().keep == Keep::all && !Watchdog::interrupted()) {
      run.examine({!run.passed(), true});
      run.print_outcome(false);
    } else if (!is_confirmed) {
      run.confirm_failure();
    }
    RunRecord record = summary_of(own, run.result(), run.record());
    if (must_save(record)) run.save_report();
    if (branch && branch->coverage.contains(kFunctionsCategory))
      record.coverage[kFunctionsCategory] = branch->coverage.at(kFunctionsCategory);
    if (branch && !is_confirmed && branch->verdict != RunVerdict::broken) {
      branches_.disable();
      record.warnings.push_back({kInexactSnapshotCode,
                                 "a run from a snapshot differed from the same run without it, so "
                                 "later runs use none; earlier ones may not replay exactly"});
    } else if (!branch && !branches_.obstacle().empty()) {
      record.warnings.push_back(
          {kNoSnapshotCode, "the start-up was repeated, because no snapshot could be used: " +
                                branches_.obstacle()});
    }
    return record;
  }

  // A cause in the trunk or in its configuration makes most of its branches fail in the same way.
  // Those that are reported are repeated for the report.
  bool needs_confirmation(const Scenario& scenario, const RunRecord& branch) const {
    return branch.verdict == RunVerdict::broken ||
           (branch.verdict == RunVerdict::violation &&
            !confirmed_.contains({trunk_seed(scenario, branch.seed), branch.key}));
  }

  RunRecord summary_of(const ValidatedScenario& own, const RunResult& result,
                       RunRecord record) const {
    if (own.fuzzer) merge_coverage(reached_in(*own.fuzzer, own.scenario, result), record.coverage);
    if (own.draws_faults()) record.fault_effects.clear();  // They cannot be summed over seeds.
    if ((session_.is_human() || session_.flags().shard) && record.verdict == RunVerdict::pass &&
        record.expected && record.failures.empty()) {
      record.checks.clear();  // The summary does not show them.
      if (!validated_.scenario.each_fault) record.faults.clear();
    }
    return record;
  }

  // Returns true for a failure that will be reported, and that ran after others in its process. A
  // crash has been repeated in a new process already.
  bool needs_verification(const RunRecord& record) const {
    const bool has_failed = record.verdict > RunVerdict::inconclusive && !record.died &&
                            record.key.code != kNondeterministicCode &&
                            record.determinism == protocols::Determinism::full;
    const bool was_repeated = record.crash && record.crash->ends_process;
    return has_failed && !was_repeated && record.seed != seeds_.range.first &&
           summary_.seeds_like(record) < kKeptOfAKind;
  }

  RunRecord verified(RunRecord record) {
    const std::optional<RunRecord> alone = run_alone(sweep_, record.seed);
    if (alone && (alone->verdict != record.verdict || !alone->has(record.key))) {
      mark_unrepeatable(validated_.scenario, sweep_, record, *alone, record.title);
    }
    return record;
  }

  bool take(RunRecord record) {
    if (keep_new_program_coverage(summary_.fuzz_coverage(), record.coverage))
      last_discovery_ = summary_.run() + 1;
    if (!accept_overrides(session_, validated_, record)) {
      refused_ = true;
      return false;
    }
    if (is_failure(record) && !session_.flags().shard && session_.flags().failures_max > 1)
      classify_failures(classifier_, validated_, session_.flags(), sweep_, record);
    campaign_.add(record);
    session_.add_run(validated_, record);
    is_unreliable_ =
        !validated_.scenario.traits().runs_processes &&
        (record.key.code == kSurvivingStateCode || record.key.code == kNondeterministicCode);
    if (validated_.scenario.each_fault)
      covered_ += was_injected(*validated_.scenario.each_fault, record);
    unchecked_ += record.determinism == protocols::Determinism::unchecked;
    const std::uint64_t of_its_kind = summary_.add(record);
    std::erase_if(unused_, [&](const std::string& name) {
      return !record.died &&
             std::find(record.unused_overrides.begin(), record.unused_overrides.end(), name) ==
                 record.unused_overrides.end();
    });
    if (record.seed < seeds_.range.first) failed_earlier_ = summary_.failed();
    const bool goes_on = !summary_.is_settled() &&
                         summary_.failed() - failed_earlier_ < session_.flags().failures_max;
    if (!is_failure(record)) return goes_on;
    if (saves_in_workers() && !record.died) {
      if (of_its_kind == 1) failures_.emplace(record.seed, record);  // It also gets a diagram.
      return goes_on;
    }
    if (of_its_kind > kKeptOfAKind && !saves_in_workers()) return goes_on;
    failures_.emplace(record.seed, record);
    // Save the record now in case this process is killed. The remaining files are written with the
    // summary.
    if (record.died || session_.flags().keep != Keep::all) {
      save_record(session_, scenario_of(record.seed), record,
                  header_text(session_.plain_style(), validated_.scenario, record));
    }
    return goes_on && !is_unreliable_;
  }

  bool tick(std::uint64_t finished) {
    const std::uint64_t failures =
        summary_.is_search() ? summary_.with(RunVerdict::violation) : summary_.failed();
    progress_.update(finished, failures, summary_.simulated_ns());
    const auto now = std::chrono::steady_clock::now();
    if (now - committed_ > std::chrono::seconds(1)) {
      session_.commit();
      committed_ = now;
    }
    return !Watchdog::interrupted();
  }

  void conclude(bool interrupted) {
    const auto wall = std::chrono::steady_clock::now() - begin_;
    const std::int64_t wall_ns = std::chrono::duration_cast<std::chrono::nanoseconds>(wall).count();
    Watchdog::clear_interrupt();  // let the short final report complete
    session_.commit();
    if (seeds_.until || summary_.failed() >= session_.flags().failures_max) summary_.stop();
    session_.report([&](const Style& style) {
      const std::string confidence =
          validated_.fuzzer ? fuzz_text()
          : validated_.scenario.each_fault
              ? combinations_text(*validated_.scenario.each_fault, covered_)
              : summary_.confidence_text(validated_.failpoints());
      return summary_.text(style, wall_ns, interrupted) +
             (is_unreliable_ ? "  stopped, because further results would be unreliable\n"
                             : confidence) +
             unchecked_text() + rerun_text();
    });
    session_.record_warnings(summary_.warnings_summary(session_.plain_style()));
    show_failures();
    report_each_failure(session_, validated_, summary_, stacks_);
    if (session_.flags().keep == Keep::all && !summary_.reported_seed()) point_at_last_run();
    if (!interrupted) {
      warn_about_unused_overrides(session_, scenario_of(seeds_.range.first), seeds_.range.first,
                                  unused_, stacks_);
    }
    session_.close(validated_, summary_);
  }

  std::string unchecked_text() const {
    if (unchecked_ == 0) return {};
    return "  the determinism of " + counted(unchecked_, "run") + " was not checked\n";
  }

  std::string fuzz_text() const {
    return summary_.confidence_text({}) +
           coverage_text(*validated_.fuzzer, summary_.fuzz_coverage(), last_discovery_);
  }

  // Returns the command that repeats a failed time-limited sweep, since the user did not type its
  // seed range.
  std::string rerun_text() const {
    if (!seeds_.until || summary_.failed() == failed_earlier_) return {};
    return command_lines("  again    ", session_.rerun_command(validated_, summary_.range()));
  }

  // Points the latest-run link at the last seed, because workers save their runs in no particular
  // order.
  void point_at_last_run() {
    if (summary_.run() == 0) return;
    const std::uint64_t seed = summary_.last_seed_run();
    const std::string& runs = session_.flags().runs_dir;
    const Scenario run =
        single_run_scenario(scenario_of(seed).scenario, seed, session_.flags().overrides);
    (void)update_latest_link(runs, run_folder(runs, run));
  }

  // Prints the report of the first failure and saves the first few failures of each kind.
  void show_failures() {
    if (seeds_.until && summary_.failed() == 0) return;  // only expected results
    const std::optional<std::uint64_t> shown = summary_.reported_seed();
    std::vector<std::uint64_t> seeds;
    if (shown && !failures_.contains(*shown)) seeds.push_back(*shown);
    for (const auto& [seed, record] : failures_) seeds.push_back(seed);
    const bool saves = session_.flags().keep != Keep::none;
    // After an interrupt, spend at most five seconds on failures that are not shown. The rest keep
    // only the records already saved.
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(5);
    for (const std::uint64_t seed : seeds) {
      const bool is_shown = seed == shown;
      const bool is_late = session_.is_interrupted() && std::chrono::steady_clock::now() > end;
      if (is_late && !is_shown) continue;
      const ValidatedScenario& own = scenario_of(seed);
      const auto failure = failures_.find(seed);
      const RunRecord* record = failure != failures_.end() ? &failure->second : nullptr;
      if (record != nullptr && record->died) {
        if (is_shown) report_crashed_run(session_, own, *record, summary_.range());
        continue;
      }
      if (!is_shown && session_.flags().keep == Keep::all) continue;  // already saved
      if (!is_shown && !saves) continue;
      DetailedRun run(session_, own, seed, false, stacks_);
      if (Watchdog::interrupted()) return;
      run.examine({true, saves});
      if (Watchdog::interrupted() && saves_in_workers()) return;  // The saved report is complete.
      if (record == nullptr || !run.passed()) {
        run.print_outcome(is_shown);
      } else if (is_shown) {  // The code is nondeterministic.
        report_crashed_run(session_, own, *record, summary_.range());
      }
    }
  }

  RunSession& session_;
  const ValidatedScenario& validated_;
  std::optional<ValidatedScenario> drawn_;  // see scenario_of()
  SeedChoice seeds_;
  CampaignState campaign_;
  const RunOrigin origin_;
  std::uint64_t covered_ = 0;         // `each_fault` combinations that occurred
  std::uint64_t failed_earlier_ = 0;  // of the seeds that the campaign repeats
  std::uint64_t unchecked_ = 0;       // runs of untraced programs that were not repeated
  std::uint64_t last_discovery_ = 0;  // the number of the last run with new coverage of a program
  sim::StackPool stacks_;
  BranchRunner branches_;  // This and the next are used only in workers.
  std::set<std::pair<std::uint64_t, FailureKey>> confirmed_;  // Trunks and their failures.
  SweepSummary summary_;
  FailureClassifier classifier_;
  Progress progress_;
  std::vector<std::string> unused_;              // overrides that no run has used so far
  std::map<std::uint64_t, RunRecord> failures_;  // by seed; the first few of each kind
  SweepOptions sweep_;
  bool is_unreliable_ = false;  // The last run could not be repeated.
  bool refused_ = false;
  std::chrono::steady_clock::time_point begin_ = std::chrono::steady_clock::now();
  std::chrono::steady_clock::time_point committed_ = begin_;
};

}  // namespace

void run_all_seeds(RunSession& session, const ValidatedScenario& validated,
                   const SeedChoice& seeds) {
  SweepRunner(session, validated, seeds).go();
}

}  // namespace ordeal::tools
