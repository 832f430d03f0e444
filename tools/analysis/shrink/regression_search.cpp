#include "tools/analysis/shrink/regression_search.hpp"

#include <algorithm>
#include <utility>

#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/fault_model.hpp"
#include "tools/analysis/shrink/other_crashes.hpp"
#include "tools/analysis/shrink/other_properties.hpp"
#include "tools/analysis/shrink/scenario_tree.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/scenario/former_names.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kDraws = 300;
constexpr const char* kOtherProperty = "another property is violated, which may be the same bug";

class RegressionSearch {
 public:
  RegressionSearch(const Scenario& regression, const ReplayOptions& options)
      : regression_(regression), guards_(*regression.guards), options_(options) {}

  RegressionEvidence run(const RunResult& saved, bool may_withdraw) {
    std::optional<FailingRun> failure = find_failure(saved);
    const std::optional<std::string> harsher =
        failure && may_withdraw ? find_harsher_condition(failure->scenario) : std::nullopt;
    if (harsher && passes_in_fault_model()) {
      failure.reset();
    } else if (harsher && wide_.recurrences > 0 &&
               (!failure->is_guarded || failure->origin != FailingRun::Origin::saved)) {
      failure = failure_of_search();
    }
    if (!doubt_) doubt_ = doubt_about_known_failures(regression_, seen_keys_);
    if (!doubt_ && wide_.passed > 0)
      doubt_ = doubt_about_rules(regression_, others_.added, wide_.held_rules);
    return {failure, wide_.failing ? std::nullopt : harsher, doubt_, near_, wide_};
  }

 private:
  std::optional<FailingRun> find_failure(const RunResult& saved) {
    const bool is_guarded = has_guarded_failure(regression_, saved);
    if (is_guarded || has_failed(saved))
      return FailingRun{regression_, FailingRun::Origin::saved, is_guarded};
    const bool is_preempted = std::ranges::any_of(saved.failures(), [](const RunFailure& known) {
      return known.key.check == kNoCrashProperty || (known.is_known && known.key.check.empty());
    });
    for (const RunFailure& known : saved.failures()) seen_keys_.insert(known.key);
    if (is_preempted) doubt_ = "the saved run has a known crash, which may come before the bug";
    search();
    search_further();
    return failure_of_search();
  }

  // Calls search_family(), and remembers the keys of the failures.
  SearchTally observe(const RunFamily& family, std::uint64_t first, SearchBudget budget,
                      const std::function<bool(const SearchTally&)>& is_enough,
                      bool counts_by_key = false) {
    SearchTally tally =
        search_family(regression_, family, first, budget, options_.jobs, is_enough, counts_by_key);
    seen_keys_.insert(tally.keys.begin(), tally.keys.end());
    return tally;
  }

  std::optional<FailingRun> failure_of_search() const {
    const bool is_near = near_.failing && wide_.recurrences == 0;
    const SearchTally& tally = is_near ? near_ : wide_;
    if (!tally.failing) return std::nullopt;
    const Scenario run =
        failing_run_of(regression_, is_near ? near_saved_run : wide_family_, *tally.failing);
    const bool is_original =
        !is_near && is_in_original_ && differing_keys(run, *guards_.original).empty();
    return FailingRun{run, is_original ? FailingRun::Origin::original : FailingRun::Origin::similar,
                      tally.recurrences > 0};
  }

  // Creating the family loads the source and performs trial runs, so it happens at most once.
  const RunFamily& new_draws() {
    if (!new_draws_) new_draws_ = in_new_draws(regression_, {}, fixed_);
    return *new_draws_;
  }

  // A search can run only few draws of external programs, so the model includes the faults of many
  // more. If the draws cannot be repeated, no condition is known to be harsher.
  std::optional<std::string> find_harsher_condition(const Scenario& run) {
    if (!is_in_original_ || !wide_needed_) return std::nullopt;
    const Scenario& original = *guards_.original;
    FaultModel model(original);
    const auto harsher = model.find_harsher_condition(run);
    if (!harsher || !original.traits().runs_processes ||
        !(original.drawn || (original.branch.from && original.branch.at)))
      return harsher;
    const RunFamily& drawn = new_draws();
    if (!drawn) return std::nullopt;
    for (std::uint64_t k = 1; k <= kDraws && model.find_harsher_condition(run); ++k)
      model.allow_draw(drawn(regression_, k));
    return model.find_harsher_condition(run);
  }

  bool passes_in_fault_model() {
    const RunFamily family = with_properties(in_fault_model, others_.held);
    const auto is_enough = [&](const SearchTally& tally) {
      return tally.failing ||
             tally.seeds >= std::max(4 * *wide_needed_, cheap_seeds(regression_, tally));
    };
    near_ = {};
    take_search(family, observe(family, 0, search_budget(regression_), is_enough, true));
    if (wide_.passed >= *wide_needed_) search_further();
    if (wide_.failing || wide_.passed < *wide_needed_ ||
        !(wide_.is_served || serves_without_faults(regression_)))
      return false;
    const RunFamily& drawn = new_draws();
    if (!drawn) return true;
    const SearchTally tally = search_in(drawn, kDraws);
    if (tally.failing) take_search(drawn, tally);
    return !tally.failing && tally.passed > 0;
  }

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
      near.seeds = std::min(near.seeds, near_runs_needed(regression_));
    } else {
      wide.seeds = *wide_needed_;
    }
    near_ = observe(near_saved_run, 1, near, until(near_runs_needed(regression_)));
    if (near_.recurrences > 0) return;
    const std::uint64_t needed = wide_needed_.value_or(UINT64_MAX);
    // A quarter of the budget of external programs is too few seeds for a rare bug.
    const bool may_give_up =
        guards_.original && !guards_.budget && !regression_.traits().runs_processes;
    // An edit after which the saved run no longer applies may have made the bug much rarer.
    const std::uint64_t seeds_min = may_give_up && near_.passed == 0 ? kDraws : 0;
    wide_ = observe(wide_family_, 0, wide, [&](const SearchTally& tally) {
      const std::uint64_t extra = tally.passed > 0 ? seeds_min : 0;
      return until(std::max({needed, extra, cheap_seeds(regression_, tally)}))(tally) ||
             (may_give_up && is_out_of_reach(needed, tally, wide));
    });
  }

  void search_further() {
    if (guards_.original && !near_.failing && !wide_.failing && lacks_trigger(regression_, wide_))
      search_at_drawn_times();
    if (near_.recurrences + wide_.recurrences == 0) search_longer_episodes();
    if (!near_.failing && !wide_.failing) search_beside_triggers();
    if (!near_.failing && !wide_.failing) search_with_more_work();
    if (!near_.failing && !wide_.failing) search_whole_tests();
    if (!near_.failing && !wide_.failing) search_other_properties();
    if (!near_.failing && !wide_.failing) search_new_draws();
    if (!near_.failing && !wide_.failing) search_plain_sweep();
    if (!near_.failing && !wide_.failing) search_held_checks();
  }

  // An edit may have removed the event that the faults wait for, such as a line of the log. The
  // rate does not apply to other times, so they can show a recurrence but no fix. Other failures do
  // not count, because the scenario does not require the system to tolerate faults at those times.
  void search_at_drawn_times() {
    if (!has_performance_limit(regression_)) {
      const SearchTally tally = observe(
          at_drawn_times, 1, search_budget(regression_, guards_.budget ? 1 : 10),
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

  // An event may still occur, but no longer within the window of the bug: a program may buffer its
  // log, or print a line earlier. As above, a recurrence at another time shows only that much. One
  // before the event shows nothing, because the check may presuppose that event.
  void search_beside_triggers() {
    const Scenario* original = guards_.original.get();
    const auto is_triggered = [this](const sim::PlannedFault& planned) {
      return planned.trigger && has_fault_like(regression_, planned.fault->kind());
    };
    if (original == nullptr || !original->traits().runs_processes || wide_.passed == 0 ||
        has_performance_limit(*original) || std::ranges::none_of(original->faults, is_triggered))
      return;
    const std::uint64_t last = wide_.seeds / 2;
    for (std::uint64_t first = 1; first <= last;) {
      const SearchTally tally = search_in(at_drawn_times, last + 1 - first, first);
      if (tally.recurrences == 0) return;
      first = *tally.failing + 1;
      if (!follows_triggers(failing_run_of(regression_, at_drawn_times, *tally.failing), *original))
        continue;
      doubt_ = "it recurs if a fault comes some time after its event; check whether that has moved";
      return;
    }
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
                        std::uint64_t events = UINT64_MAX) {
    const auto is_enough = [&](const SearchTally& found) {
      return found.recurrences > 0 || found.events >= events ||
             found.seeds >= std::max<std::uint64_t>(seeds, 4);
    };
    return observe(family, first, search_budget(regression_, 2), is_enough, true);
  }

  // An edit may have raised a threshold of a program, such as the size of its log before a
  // compaction, so that the original scenario only just reaches it. Each run costs about four of
  // the original. A recurrence cannot fail the regression, because the program may have a limit.
  // For an episode of `sim fuzz`, search_longer_episodes() adds as much work.
  void search_with_more_work() {
    const Scenario* original = guards_.original.get();
    if (original == nullptr || !original->traits().runs_processes || original->clients.count == 0 ||
        (original->branch.from && original->branch.at) || original->workload.arrivals ||
        original->each_fault || has_performance_limit(*original) || wide_.passed == 0)
      return;
    if (search_in(with_more_work, wide_.seeds / 8).recurrences > 0)
      doubt_ =
          "it recurs with four times as many operations; increase workload.rate or time.run in "
          "guards.original";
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

  // These seeds passed the other checks while they had the bug. A few failures may still be an
  // older, rare bug.
  void search_held_checks() {
    const RunFamily family = with_held_checks(regression_);
    if (!family) return;
    const SearchTally tally = search_in(family, kOtherCheckSeeds, 0);
    if (!tally.failing) return;
    if (tally.recurrences > 0 || 3 * tally.other_failures >= kOtherCheckSeeds)
      return take_search(family, tally);
    doubt_ = "another check of the scenario now fails; run " + guards_.source;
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
    if (regression_.traits().runs_processes) return search_new_draws_of_programs();
    Strings names = others_.held;
    names.insert(names.end(), others_.added.begin(), others_.added.end());
    // Only a FuzzSpec says that the protocol must work with all drawn sizes, settings and delays.
    Strings supported = fixed_;
    if (regression_.backend->spec().fuzz == nullptr)
      supported.insert(supported.end(), {"nodes", "network", "disk"});
    const RunFamily drawn = in_new_draws(regression_, names, supported);
    if (!drawn) return;
    if (!has_changed_settings(regression_)) {
      const SearchTally tally = search_in(drawn, kDraws, 1, kCheapEvents);
      if (tally.recurrences > 0) take_search(drawn, tally);
      if (std::ranges::any_of(names, [&](const std::string& name) {
            return tally.failing && tally.has_failure_of(name);
          }))
        doubt_ = kOtherProperty;
      return;
    }
    if (takes_failure_in(drawn, kDraws) || (supported == fixed_ && others_.uncertain.empty()))
      return;
    names.insert(names.end(), others_.uncertain.begin(), others_.uncertain.end());
    if (search_in(in_new_draws(regression_, names, fixed_), kDraws).failing)
      doubt_ = "another configuration fails; run `sim fuzz` again";
  }

  // Failures with other keys do not count. The guarded key fails the regression even if it needs
  // another kind of fault, because a partial fix may have left another way to the same bug.
  // The user's own scenario may be much longer than a draw, so its cost limits the number of seeds.
  void search_new_draws_of_programs() {
    if (!takes_recurrence_in(new_draws(), wide_.seeds / 2))
      takes_recurrence_in(in_fuzzed_source(regression_, fixed_), wide_.seeds / 4, wide_.events / 2);
  }

  bool takes_recurrence_in(const RunFamily& family, std::uint64_t seeds,
                           std::uint64_t events = UINT64_MAX) {
    if (!family) return false;
    SearchTally tally = search_in(family, seeds, 1, events);
    if (tally.recurrences == 0) return false;
    if (!is_recurrence(regression_, failing_run_of(regression_, family, *tally.failing)))
      tally.other_failures += std::exchange(tally.recurrences, 0);
    take_search(family, tally);
    return true;
  }

  const Scenario& regression_;
  const RegressionGuard& guards_;
  const ReplayOptions& options_;
  const Strings fixed_ = paths_of_sets(options_.sets);  // The keys that new draws keep.
  const std::optional<std::uint64_t> wide_needed_ = seeds_for_fix(regression_);
  const OtherProperties others_ = other_properties(regression_);
  RunFamily wide_family_ =
      guards_.original ? with_properties(in_original, others_.held) : in_rebuilt_original;
  bool is_in_original_ = guards_.original != nullptr;
  std::optional<RunFamily> new_draws_;
  SearchTally near_;
  SearchTally wide_;
  std::set<FailureKey> seen_keys_;  // In the saved run and all searches.
  std::optional<std::string> doubt_;
};

}  // namespace

RegressionEvidence search_for_bug(const Scenario& regression, const RunResult& saved,
                                  const ReplayOptions& options, bool may_withdraw) {
  return RegressionSearch(regression, options).run(saved, may_withdraw);
}

// Only one guess at the new names may be right, so each guess needs its share of the seeds.
std::uint64_t near_runs_needed(const Scenario& regression) {
  return regression.guards->runs * regression.renamings;
}

}  // namespace ordeal::tools
