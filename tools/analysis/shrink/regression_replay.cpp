// Decides whether a regression fails, is fixed, is not reproduced or is stale.
#include "tools/core/sweep/regression_replay.hpp"

#include <algorithm>
#include <utility>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/fault_model.hpp"
#include "tools/analysis/shrink/other_properties.hpp"
#include "tools/analysis/shrink/regression.hpp"
#include "tools/analysis/shrink/regression_edits.hpp"
#include "tools/analysis/shrink/scenario_tree.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kDraws = 300;
constexpr const char* kOtherProperty = "another property is violated, which may be the same bug";

class RegressionReplay {
 public:
  RegressionReplay(const Scenario& regression, ReplayOptions options)
      : regression_(regression), guards_(*regression.guards), options_(options) {
    outcome_.scenario = regression;
  }

  // Edits may hide the bug, so they can show a recurrence but no fix.
  RegressionResult run_with_edits() {
    doubt_ = "the scenario's edits may hide the bug";
    outcome_.can_adopt = true;
    return run();
  }

  RegressionResult run() {
    RunResult saved;
    compare_programs(regression_.backend->hashes_of_run(
        [&] { saved = run_first_seed(regression_); }, guards_.binaries));
    if (has_failed(saved) || has_guarded_failure(regression_, saved)) {
      has_saved_run_failed_ = true;
      report_failure(has_guarded_failure(regression_, saved));
      return outcome_;
    }
    const bool is_preempted = std::ranges::any_of(saved.failures(), [](const RunFailure& known) {
      return known.key.check == kNoCrashProperty || (known.is_known && known.key.check.empty());
    });
    if (is_preempted) doubt_ = "the saved run has a known crash, which may come before the bug";
    search();
    search_further();
    if (near_.failing || wide_.failing) {
      report_search_failure();
    } else if (const std::string reason = reason_for_staleness(); !reason.empty()) {
      report_stale(reason);
    } else {
      report_pass();
    }
    return outcome_;
  }

 private:
  void warn(const char* code, const std::string& text) {
    outcome_.warnings.push_back({code, text});
  }

  // A file that the regression does not list may have changed too.
  void compare_programs(const BinaryHashes& now) {
    is_unchanged_ = !now.empty() && now == guards_.binaries && options_.sets.empty();
    const std::string changed = changed_binaries_text(guards_.binaries, now);
    if (changed.empty()) return;
    warn("EVD022", "changed since the failure was kept: " + changed +
                       "; if that is intended, remove guards.binaries");
  }

  // Only one guess at the new names may be right, so each guess needs its share of the seeds.
  std::uint64_t near_needed() const { return guards_.runs * regression_.renamings; }

  // Another failure does not end the search, because it would hide a recurrence.
  void search() {
    const std::uint64_t fruitless_max = regression_.traits().runs_processes ? 20 : 1'000;
    const auto until = [&](std::uint64_t needed) {
      return [=, limit = guards_.budget.value_or(fruitless_max)](const SearchTally& tally) {
        const std::uint64_t decided = tally.passed + tally.other_failures;
        return tally.recurrences > 0 || decided >= needed ||
               (decided == 0 && (tally.seeds >= limit || tally.unevaluated >= needed));
      };
    };
    // The search that can show a fix gets the whole budget.
    SearchBudget near = search_budget(regression_, guards_.original ? 10 : 1);
    SearchBudget wide = search_budget(
        regression_, guards_.original || regression_.traits().runs_processes ? 1 : 20);
    if (guards_.original) {
      near.seeds = std::min(near.seeds, near_needed());
    } else {
      wide.seeds = *wide_needed_;
    }
    near_ =
        search_family(regression_, near_saved_run, 1, near, options_.jobs, until(near_needed()));
    if (near_.recurrences > 0) return;
    const std::uint64_t needed = wide_needed_.value_or(UINT64_MAX);
    wide_ = search_family(
        regression_, wide_family_, 0, wide, options_.jobs, [&](const SearchTally& tally) {
          return until(std::max(needed, cheap_seeds(regression_, tally)))(tally) ||
                 (guards_.original && !guards_.budget && is_out_of_reach(needed, tally, wide));
        });
  }

  void search_further() {
    if (guards_.original && !near_.failing && !wide_.failing && lacks_trigger(regression_, wide_))
      search_at_drawn_times();
    if (near_.recurrences + wide_.recurrences == 0) search_longer_episodes();
    if (!near_.failing && !wide_.failing) search_whole_tests();
    if (!near_.failing && !wide_.failing) search_other_properties();
    if (!near_.failing && !wide_.failing) search_new_draws();
    if (!near_.failing && !wide_.failing) search_plain_sweep();
  }

  void forget_failure() {
    outcome_.is_variation = outcome_.can_refresh = false;
    std::erase_if(outcome_.warnings, [](const auto& warning) { return warning.code != "EVD022"; });
  }

  // Withdraws a failure under harsher conditions than the user's, if a long search within them
  // passes.
  void confirm_in_original(bool is_guarded) {
    if (!is_in_original_ || is_unchanged_ || !wide_needed_) return;
    const auto harsher = find_harsher_condition(outcome_.scenario, *guards_.original);
    if (!harsher) return;
    const RunFamily family = with_properties(in_fault_model, others_.held);
    const auto is_enough = [&](const SearchTally& tally) {
      return tally.failing ||
             tally.seeds >= std::max(4 * *wide_needed_, cheap_seeds(regression_, tally));
    };
    near_ = {};
    take_search(family, search_family(regression_, family, 0, search_budget(regression_),
                                      options_.jobs, is_enough, true));
    if (wide_.passed >= *wide_needed_) search_further();
    if (wide_.recurrences > 0 && !is_guarded) {
      forget_failure();
      return report_search_failure();
    }
    if (wide_.failing || wide_.passed < *wide_needed_ || !serves_clients()) return;
    if (const RunFamily drawn = in_new_draws(regression_, {}, paths_of_sets(options_.sets));
        drawn && search_in(drawn, kDraws).failing)
      return;
    forget_failure();
    outcome_.scenario = in_original(regression_, 0);
    doubt_ = "a run fails with " + *harsher +
             ", which the original scenario does not have. If the system must tolerate that, add "
             "it to guards.original";
    report_pass();
  }

  // An edit may have removed the event that the faults wait for, such as a line of the log. The
  // rate does not apply to other times, so they can show a recurrence but no fix. Other failures do
  // not count, because the scenario does not require the system to tolerate faults at those times.
  void search_at_drawn_times() {
    if (!has_performance_limit(regression_)) {
      const SearchTally tally = search_family(
          regression_, at_drawn_times, 1, search_budget(regression_, guards_.budget ? 1 : 10),
          options_.jobs,
          [this](const SearchTally& found) {
            return found.recurrences > 0 || lacks_trigger(regression_, found);
          },
          true);
      if (tally.recurrences > 0 || !lacks_trigger(regression_, tally)) wide_ = tally;
    }
    if (wide_.recurrences == 0) wide_.failing.reset();
    wide_.unevaluated += std::exchange(wide_.passed, 0);
    wide_.missing = "the event that begins one of its faults no longer occurs";
    take_search(at_drawn_times, wide_);
  }

  // Reports the search of `family` in place of that of the original scenario.
  void take_search(const RunFamily& family, const SearchTally& tally) {
    wide_ = tally;
    wide_family_ = family;
    is_in_original_ = false;
  }

  // Searches `family` for the guarded key, with about `seeds` seeds from `first` on, and up to
  // `events` events.
  SearchTally search_in(const RunFamily& family, std::uint64_t seeds, std::uint64_t first = 1,
                        std::uint64_t events = UINT64_MAX) const {
    const auto is_enough = [&](const SearchTally& found) {
      return found.recurrences > 0 || found.events >= events ||
             found.seeds >= std::max<std::uint64_t>(seeds, 4);
    };
    return search_family(regression_, family, first, search_budget(regression_, 2), options_.jobs,
                         is_enough, true);
  }

  // The guarded test may now run after the faults. A recurrence cannot fail the regression, because
  // a test may rely on their end.
  void search_whole_tests() {
    if (!guards_.original || !regression_.server_traits().is_application || wide_.passed == 0)
      return;
    if (wide_.has_test_caveat && search_in(over_whole_run, wide_.seeds / 3).recurrences > 0)
      doubt_ =
          "it recurs if the faults last as long as the tests; increase guards.original.time.run";
  }

  // As at drawn times, only a recurrence counts. Each run costs about six of the original. Longer
  // faults cannot fail the regression: they outlast a larger timeout, but also the bounded retries
  // of a correct fix.
  void search_longer_episodes() {
    const Scenario* original = guards_.original.get();
    if (original == nullptr || !original->branch.from || !original->branch.at ||
        has_performance_limit(*original))
      return;
    if (const SearchTally tally = search_in(in_later_episodes, wide_.seeds / 5);
        tally.recurrences > 0) {
      take_search(in_later_episodes, tally);
    } else if (search_in(in_longer_episodes, wide_.seeds / 10).recurrences > 0) {
      doubt_ =
          "it recurs if the faults last up to twice as long; run `sim fuzz` on the scenario again";
    }
  }

  // The search gives each seed a start-up of its own, whereas a sweep shares one. FIXED must not
  // contradict the first seeds of the user's own sweep.
  void search_plain_sweep() {
    const Scenario* original = guards_.original.get();
    if (original == nullptr || !has_trunk(*original) || original->branch.from ||
        original->each_fault)
      return;
    if (const SearchTally tally = search_in(in_plain_sweep, wide_.seeds / 4); tally.recurrences > 0)
      take_search(in_plain_sweep, tally);
  }

  // The guarded property may have been split or merged.
  void search_other_properties() {
    const RunFamily added = with_properties(in_fault_model, others_.added);
    if (!others_.added.empty() && takes_failure_in(added, wide_.seeds)) return;
    Strings older = others_.held;
    older.insert(older.end(), others_.uncertain.begin(), others_.uncertain.end());
    if (saved_run_violates(regression_, older) ||
        (!others_.uncertain.empty() &&
         search_in(with_properties(in_original, others_.uncertain), wide_.seeds / 3, 0).failing))
      doubt_ = kOtherProperty;
  }

  // Returns true if a run of `family` fails, which is then reported.
  bool takes_failure_in(const RunFamily& family, std::uint64_t seeds) {
    const SearchTally tally = search_in(family, seeds, 0);
    if (tally.failing) take_search(family, tally);
    return tally.failing.has_value();
  }

  // An edit may keep the original scenario from reaching the bug, although `sim fuzz` still does.
  void search_new_draws() {
    if (!guards_.original) return;
    Strings names = others_.held;
    names.insert(names.end(), others_.added.begin(), others_.added.end());
    const Strings fixed = paths_of_sets(options_.sets);
    // Only a FuzzSpec says that the protocol must work with all drawn sizes, settings and delays.
    Strings supported = fixed;
    if (regression_.backend->spec().fuzz == nullptr)
      supported.insert(supported.end(), {"nodes", "network", "disk"});
    const RunFamily drawn = in_new_draws(regression_, names, supported);
    if (!drawn) return;
    if (!has_changed_settings(regression_)) {
      const SearchTally tally = search_in(drawn, kDraws, 1, kCheapEvents);
      if (tally.recurrences > 0) take_search(drawn, tally);
      if (std::ranges::any_of(names, [&](const std::string& name) {
            return tally.failing && tally.failed_checks.contains(name);
          }))
        doubt_ = kOtherProperty;
      return;
    }
    if (takes_failure_in(drawn, kDraws) || (supported == fixed && others_.uncertain.empty()))
      return;
    names.insert(names.end(), others_.uncertain.begin(), others_.uncertain.end());
    if (search_in(in_new_draws(regression_, names, fixed), kDraws).failing)
      doubt_ = "another configuration fails; run `sim fuzz` again";
  }

  void report_failure(bool is_guarded) {
    outcome_.regression_status = RegressionStatus::fails;
    outcome_.can_refresh = is_guarded && outcome_.is_variation;
    if (!is_guarded)
      warn(kOtherFailureCode,
           "this is another failure than the one that the regression guards against; fix it, or "
           "list "
           "it under known_failures. If only a name has changed, update guards.breaks");
    confirm_in_original(is_guarded);
  }

  void report_search_failure() {
    const bool is_near = near_.failing && wide_.recurrences == 0;
    const SearchTally& tally = is_near ? near_ : wide_;
    Scenario& run = outcome_.scenario;
    run = failing_run_of(regression_, is_near ? near_saved_run : wide_family_, *tally.failing);
    run.guards->reached.clear();  // They name faults that shrinking may remove.
    outcome_.is_variation = true;
    if (is_unchanged_) {
      warn_of_no_replay(tally.recurrences > 0 ? "found the same failure" : "found another failure");
    } else if (!has_saved_run_failed_) {
      warn("", std::string("the saved run passes after an edit, but this ") +
                   (is_near || !is_in_original_ ? "similar run" : "run of the original scenario") +
                   " fails");
    }
    report_failure(tally.recurrences > 0);
  }

  void warn_of_no_replay(const std::string& result) {
    warn("EVD030",
         "the saved run does not fail here although its programs are unchanged; this machine's "
         "processor, kernel or libraries may differ. A search of " +
             counted(near_.seeds + wide_.seeds, "similar run") + ' ' + result);
  }

  const SearchTally& decisive() const { return guards_.original ? wide_ : near_; }

  bool serves_clients() const {
    return near_.is_served || wide_.is_served || serves_without_faults(regression_);
  }

  std::string reason_for_staleness() const {
    if (!serves_clients()) return "no client gets a response, even without the faults";
    if (decisive().passed + decisive().unevaluated + wide_.passed == 0) return decisive().missing;
    return is_unchanged_ ? "the saved run does not replay on this machine" : "";
  }

  void report_stale(const std::string& reason) {
    CheckResult& check = outcome_.evidence.emplace_back();
    check.name = "trigger";
    check.verdict = RunVerdict::inconclusive;
    check.code = "EVD006";
    check.title = "this regression can no longer detect the failure: " + reason + "; " +
                  counted(near_.seeds + wide_.seeds, "seed") + " were tried";
    if (!is_unchanged_) return;
    warn_of_no_replay(
        "did not find the failure. If you have fixed it in a library or in the configuration, "
        "remove guards.binaries");
  }

  void add_evidence(const char* name, std::uint64_t passed, const std::string& summary) {
    if (passed == 0) return;
    CheckResult& check = outcome_.evidence.emplace_back();
    check.name = name;
    check.evidence = passed;
    check.summary = summary;
  }

  void report_pass() {
    const std::string rate = failure_rate_text(guards_.rate);
    add_evidence("trigger", near_.passed,
                 "reached by " + grouped(near_.passed) + " of " + counted(near_.seeds, "run"));
    add_evidence(guards_.original ? "original" : "search", wide_.passed,
                 counted(wide_.passed, "seed") + " passed; " +
                     (guards_.original ? rate : "the file has no original scenario"));
    const SearchTally& tally = decisive();
    const std::optional<std::uint64_t> needed = guards_.original ? wide_needed_ : near_needed();
    outcome_.regression_status = RegressionStatus::fixed;
    if (!doubt_ && needed && wide_.passed + (guards_.original ? 0 : near_.passed) >= *needed)
      return;
    outcome_.regression_status = RegressionStatus::not_reproduced;
    outcome_.longer_budget =
        needed && tally.passed > 0 ? 2 * *needed * tally.seeds / tally.passed : 10 * tally.seeds;
    if (doubt_) outcome_.longer_budget = 0;
    const std::string reason = doubt_              ? *doubt_
                               : tally.passed == 0 ? tally.missing
                               : needed ? "that takes " + counted(*needed, "passing seed")
                               : guards_.rate.seeds == 0 ? rate
                                                         : rate + " either";
    warn("EVD060", "the failure did not recur in " + counted(tally.seeds, "seed") +
                       ", which does not show a fix: " + reason);
  }

  const Scenario& regression_;
  const RegressionGuard& guards_;
  const ReplayOptions options_;
  const std::optional<std::uint64_t> wide_needed_ = seeds_for_fix(regression_);
  bool has_saved_run_failed_ = false;
  bool is_unchanged_ = false;         // The programs are known to be those that failed.
  std::optional<std::string> doubt_;  // Why no number of passing seeds shows a fix.
  const OtherProperties others_ = other_properties(regression_);
  RunFamily wide_family_ =
      guards_.original ? with_properties(in_original, others_.held) : in_rebuilt_original;
  bool is_in_original_ = guards_.original != nullptr;
  SearchTally near_;  // Around the saved run.
  SearchTally wide_;  // In the original scenario, or in its stand-in.
  RegressionResult outcome_;
};

}  // namespace

RegressionResult replay_regression(const Scenario& regression, const ReplayOptions& options) {
  RegressionReplay unedited(regression, options);
  return follow_source_edits(
      regression, options.sets, regression.is_repaired ? unedited.run_with_edits() : unedited.run(),
      [&](const Scenario& edited) { return RegressionReplay(edited, options).run_with_edits(); });
}

}  // namespace ordeal::tools
