#include "tools/analysis/shrink/shrink.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/run_minimizer.hpp"
#include "tools/analysis/shrink/server_shrink.hpp"
#include "tools/analysis/shrink/simplify.hpp"
#include "tools/analysis/shrink/small_cluster_search.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/sweep/fault_attribution.hpp"
#include "tools/core/sweep/reproducer.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kFewNodes = 3;  // of each kind
constexpr std::uint64_t kFewTried = 5'000;
constexpr std::uint64_t kSeedsTried = 3'000;
constexpr std::size_t kFailures = 6;  // failures collected per round of a sweep
constexpr std::size_t kBegins = 3;    // how many of the smallest are shrunk
constexpr int kRounds = 4;            // maximum rounds per sweep

Scenario with_seed(Scenario scenario, std::uint64_t seed) {
  scenario.seeds = {seed, seed};
  return scenario;
}

// Returns a cheaper version of `run` with the same protocol and random faults: three nodes, two
// clients and a few seconds.
Scenario small_world(const Scenario& run, const protocols::ProtocolSpec& spec) {
  Scenario counterexample = with_at_most_nodes(run, spec, kFewNodes);
  const auto is_of_client = [&](const Scenario::ClockSetting& clock) {
    return !std::ranges::contains(run.nodes, clock.node);
  };
  if (std::ranges::none_of(run.clocks, is_of_client)) {  // A client with a wrong clock must stay.
    counterexample.clients.count = std::min(counterexample.clients.count, 2);
  }
  counterexample.run_time =
      std::min<sim::Duration>(counterexample.run_time, std::chrono::seconds(4));
  std::erase_if(counterexample.faults, [&](const sim::PlannedFault& planned) {
    return planned.at && *planned.at >= sim::Time{} + counterexample.run_time;
  });
  return counterexample;
}

// Removes the kinds that `cause` does not allow from the faults and the generators of `run`.
Scenario with_allowed_faults(Scenario run, const FailureCause& cause) {
  const auto is_foreign = [&](const std::string& kind) { return !cause.allows(kind); };
  for (sim::RandomFaults& random : run.random_faults) std::erase_if(random.kinds, is_foreign);
  std::erase_if(run.random_faults, [&](const sim::RandomFaults& random) {
    return random.repeated ? is_foreign(random.repeated->kind()) : random.kinds.empty();
  });
  if (run.each_fault) std::erase_if(run.each_fault->kinds, is_foreign);
  if (run.each_fault && run.each_fault->kinds.empty()) run.each_fault.reset();
  return without_faults(std::move(run),
                        [&](const auto& planned) { return is_foreign(planned.fault->kind()); });
}

// A kind without a substitute is represented by its last faults in the original run.
FaultPool fault_pool(Scenario run, const FailureCause& cause) {
  constexpr int kExamplesMax = 3;
  std::map<std::string, int> examples;
  const std::vector<sim::PlannedFault>& needed = cause.needed_faults();
  for (auto each = needed.rbegin(); each != needed.rend(); ++each) {
    const std::string kind = each->fault->kind();
    if (!has_substitute(kind) && ++examples[kind] <= kExamplesMax) run.faults.push_back(*each);
  }
  return faults_of(with_at_most_nodes(std::move(run), cause.spec(), kFewNodes));
}

// Returns the number of operations that remain in a counterexample without being steps.
std::uint64_t workload_size(const ShrinkResult& result) {
  return result.scenario.workload.is_script_only() ? 0 : result.record.operations;
}

// A seed hides the decisions that matter, so it counts as several items.
std::uint64_t total_size(const ShrinkResult& result) {
  const std::uint64_t seed_size = result.scenario.randomness == sim::Randomness::none ? 0 : 8;
  return size_of(result.scenario) + workload_size(result) + seed_size;
}

class Search {
 public:
  Search(CandidateRunner& runner, const Scenario& run, const ShrinkOptions& options)
      : runner_(runner), cause_(runner.cause()), run_(run), options_(options) {}

  // Tries scenarios from the cheapest up to the original run, until the counterexample is small.
  std::optional<ShrinkResult> go() {
    if (options_.known) minimize({*options_.known});
    if (!best_ && options_.starts_with_original) reduce_original();
    if (!is_small() && run_.steps.empty() && !runner_.is_over()) sweep_small_scenarios();
    if (!is_locally_minimal_) shrink(needed_);
    if (best_ && !is_locally_minimal_) minimize({best_->scenario});
    if (best_) best_->is_minimal = is_small() || (is_locally_minimal_ && !runner_.is_over());
    return std::move(best_);
  }

 private:
  bool is_small() const {
    return is_locally_minimal_ && best_->scenario.faults.size() <= 2 &&
           best_->scenario.steps.size() <= 8 && best_->scenario.overrides.size() <= 4 &&
           (workload_size(*best_) == 0 || cause_.needs_workload());
  }

  void sweep_small_scenarios() {
    const Scenario allowed = with_allowed_faults(run_, cause_);
    const Scenario world = small_world(allowed, runner_.spec());
    Scenario little = small_base_scenario(world);
    if (cause_.kind() != FailureCause::Kind::safety) {  // Jitter may be what breaks a symmetry.
      little.network.latency = world.network.latency;
      little.network.zone_latencies = world.network.zone_latencies;
      little.disk.sync_latency = world.disk.sync_latency;
    }
    const FaultPool pool = fault_pool(allowed, cause_);
    const std::vector<Step> operations = cause_.needs_workload()
                                             ? std::vector<Step>()
                                             : listed_run(with_seed(little, 1)).choices.requests;
    sweep(kFewTried, [&](std::uint64_t number) {
      return random_small_scenario(little, runner_.spec(), pool, operations, number + 1);
    });
    sweep(kSeedsTried, [&](std::uint64_t number) { return with_seed(world, number + 1); });
  }

  void sweep(std::uint64_t most, const CandidateRunner::Make& make) {
    std::uint64_t next = 0;
    for (int round = 0; round < kRounds && next < most && !is_small(); ++round) {
      std::vector<CandidateRunner::Failure> failures = failures_from(next, most, make);
      next = failures.size() < kFailures ? most : failures.back().number + 1;
      std::ranges::sort(failures, {}, [](const CandidateRunner::Failure& failure) {
        return std::tuple(failure.record.faults.size(), failure.record.operations, failure.number);
      });
      if (failures.size() > kBegins) failures.resize(kBegins);
      for (const CandidateRunner::Failure& failure : failures) {
        if (!is_small()) shrink(make(failure.number));
      }
    }
  }

  std::vector<CandidateRunner::Failure> failures_from(std::uint64_t first, std::uint64_t most,
                                                      const CandidateRunner::Make& make) {
    std::vector<CandidateRunner::Failure> failures;
    const auto from_first = [&](std::uint64_t number) { return make(first + number); };
    const auto take = [&](const CandidateRunner::Failure& failure) {
      failures.push_back(failure);
      failures.back().number += first;
      return failures.size() < kFailures;
    };
    const bool reserves = options_.starts_with_original && !is_locally_minimal_;
    runner_.each(most - first, from_first, take,
                 reserves ? options_.limits.events_max / 2 : UINT64_MAX,
                 /*are_failures_rare=*/true);
    return failures;
  }

  RunResult listed_run(const Scenario& scenario) const {
    return run_first_seed(scenario, runner_.spec(), {.list_decisions = true});
  }

  void reduce_original() {
    auto found = runner_.first({with_effective_faults(needed_, listed_run(needed_))});
    if (!found) return;
    offer(*found, false);
    RunMinimizer(runner_, *found).remove_unnecessary_items();
    offer(*found, false);
  }

  // Shrinks `begin` without randomness if the failure allows that, and otherwise with its seed.
  void shrink(const Scenario& begin) {
    if (runner_.is_over()) return;
    const RunResult result = listed_run(begin);
    if (cause_.kind() == FailureCause::Kind::safety &&
        minimize({explicit_run(begin, result, Recovery::as_steps),
                  explicit_run(begin, result, Recovery::unchanged)})) {
      return;
    }
    const Scenario seeded = with_effective_faults(begin, result);
    minimize({with_operations_as_steps(seeded, result, Recovery::unchanged), seeded});
  }

  // Shrinks the first scenario in `starts` that reproduces the failure. Returns false if none does,
  // or if the result fails only because it has no randomness.
  bool minimize(const std::vector<Scenario>& starts) {
    auto found = runner_.first(starts);
    if (!found) return false;
    if (!best_ && options_.starts_with_original) offer(*found, false);
    bool is_locally_minimal = RunMinimizer(runner_, *found).shrink();
    // A fault of the original run may name a client that the small scenarios lack.
    if (found->scenario.clients.count < run_.clients.count && !is_valid(found->scenario)) {
      found->scenario.clients.count = run_.clients.count;
      found = runner_.first({found->scenario});
      is_locally_minimal = found && RunMinimizer(runner_, *found).shrink();
    }
    return found && offer(*found, is_locally_minimal);
  }

  // A candidate may run although the loader would reject its file.
  bool is_valid(const Scenario& candidate) const {
    return reload_scenario_text(resolved_text(candidate), runner_.spec()).has_value();
  }

  // Keeps `result` if it is the best so far. Returns false if it is implausible or invalid.
  bool offer(const ShrinkResult& result, bool is_locally_minimal) {
    const auto rank = [](const ShrinkResult& each, bool is_finished) {
      return std::pair(total_size(each), !is_finished);
    };
    if (best_ && rank(*best_, is_locally_minimal_) <= rank(result, is_locally_minimal)) return true;
    if (!runner_.is_plausible(result.scenario)) return false;
    if (!is_valid(result.scenario) && is_valid(run_)) return false;
    best_ = result;
    is_locally_minimal_ = is_locally_minimal;
    if (options_.on_smaller) options_.on_smaller(*best_);
    return true;
  }

  CandidateRunner& runner_;
  const FailureCause& cause_;
  const Scenario& run_;
  const Scenario needed_ = cause_.with_needed_faults(run_);
  const ShrinkOptions& options_;
  std::optional<ShrinkResult> best_;
  bool is_locally_minimal_ = false;  // No single item of `best_` can be removed.
};

// Most failures do not need an open loop, and only a closed loop can be written as a short script.
// The search for one comes second, because it may use up the budget.
std::optional<ShrinkResult> shrink_open_loop(CandidateRunner& runner, const Scenario& run,
                                             const ShrinkOptions& options) {
  constexpr std::int64_t kClosedLoopPerMinute = 20 * 60;
  std::optional<ShrinkResult> open =
      shrink_under_load(runner, runner.cause().with_needed_faults(run), options);
  if (open && !open->scenario.workload.arrivals) return open;  // from ShrinkOptions::known
  Scenario closed = run;
  closed.workload.arrivals.reset();
  closed.workload.operations_per_minute = kClosedLoopPerMinute;
  const ShrinkOptions fresh{options.limits, {}, options.on_smaller};
  std::optional<ShrinkResult> scripted = Search(runner, closed, fresh).go();
  if (open && runner.is_over()) open->is_minimal = false;
  return scripted ? scripted : open;
}

std::optional<ShrinkResult> shrink_by_kind(CandidateRunner& runner, const Scenario& run,
                                           const ShrinkOptions& options) {
  const FailureCause& cause = runner.cause();
  if (run.server_traits().has_fixed_configuration && !is_load_code(cause.key().code)) {
    return shrink_server_run(runner, cause.with_needed_faults(run), options);
  }
  if (cause.kind() == FailureCause::Kind::limit)
    return shrink_under_load(runner, cause.with_needed_faults(run), options);
  if (run.workload.arrivals) return shrink_open_loop(runner, run, options);
  return Search(runner, run, options).go();
}

// Returns `run` with fixed settings, and with only the leading failure of `failure` expected and in
// focus.
Scenario focused_on(const RunRecord& failure, const Scenario& run) {
  const FailureKey& key = failure.key;
  Scenario focused = with_drawn_settings(run);
  if (failure.verdict == RunVerdict::broken) focused.expect = {};
  focused.drawn.reset();
  focused.fuzz = {};
  if (!focused.expect.failure.matches(key)) focused.expect.failure = {key.check};
  focused.focus = FailurePattern::exactly(key);
  if (!is_load_code(key.code)) {
    std::erase_if(focused.checks, [](const Check& check) { return check.load() != nullptr; });
  }
  return focused;
}

// A run may have both a known bug and a new one with the same key. Disables the faults of the known
// one in `run` if the failure remains, and returns the record of `run`.
RunRecord remove_known_cause(Scenario& run, const protocols::ProtocolSpec& spec,
                             const RunRecord& failure) {
  const std::set<std::string> kinds = known_needs(run.known_failures, failure.key);
  if (kinds.empty()) return failure;
  const Reproducer reproducer(run, spec, failure, {});
  Variation variation;
  if (run_without_kinds(reproducer, failure, kinds, variation) != Recurrence::same_failure)
    return failure;
  const Reproduction reduced = reproducer.run(variation);
  if (reduced.recurrence != Recurrence::same_failure) return failure;  // It was interrupted.
  for (const auto& [name, value] : variation.all_overrides()) run.overrides[name] = value;
  return reduced.record;
}

// The result that an interrupt leaves. Clients complete more operations once the faults that
// delayed them are gone, so the search passes through runs that are larger than the original.
class Checkpoint {
 public:
  Checkpoint(const FailureCause& cause, const RunRecord& failure,
             const std::optional<Scenario>& known)
      : cause_(cause), known_(known), operations_max_(failure.operations) {}

  const std::optional<ShrinkResult>& saved() const { return saved_; }

  // Returns true if saved() has changed: to `result` or, if the first result has grown, to the
  // original run.
  bool update(const ShrinkResult& result) {
    if (!saved_ && known_ && resolved_text(*known_) == resolved_text(result.scenario))
      operations_max_ = std::max(operations_max_, result.record.operations);
    if (result.record.operations <= operations_max_) {
      if (saved_ && total_size(result) > total_size(*saved_)) return false;
      saved_ = result;
      return true;
    }
    if (saved_) return false;
    const Scenario& original = cause_.listed_original();
    const RunRecord record = record_of(original, run_first_seed(original, cause_.spec()));
    if (record.key == cause_.key()) saved_ = ShrinkResult{original, record};
    return saved_.has_value();
  }

 private:
  const FailureCause& cause_;
  const std::optional<Scenario>& known_;
  std::uint64_t operations_max_;
  std::optional<ShrinkResult> saved_;
};

}  // namespace

std::optional<ShrinkResult> shrink(const Scenario& run, const protocols::ProtocolSpec& spec,
                                   const RunRecord& reported, const ShrinkOptions& options) {
  Scenario focused = focused_on(reported, run);
  const RunRecord failure = remove_known_cause(focused, spec, reported);
  CandidateRunner::Limits limits = options.limits;
  if (run.server_traits().has_slow_runs)
    limits.runs_max = std::min(limits.runs_max, slow_runs_max(run));
  const FailureCause cause(focused, spec, failure, options.compares_variant,
                           std::min(limits.runs_max, limits.events_max / (failure.events + 1)) / 4);
  CandidateRunner runner(cause, limits, options.on_progress);
  const auto completed = [&](ShrinkResult result) {
    // A smaller run may offer fewer choices. It ignores such an override, but `sim run` rejects it.
    for (const sim::BadOverride& bad : std::exchange(result.record.bad_overrides, {}))
      result.scenario.overrides.erase(bad.name);
    result.scenario = cause.completed(result.scenario, result.record);
    result.scenario.focus = focus_for(result.record, failure.key);
    result.record.seed = result.scenario.seeds.first;
    result.runs = runner.runs();
    result.changed_settings = changed_settings(focused, result.scenario);
    return result;
  };
  ShrinkOptions inner = options;
  if (inner.known) inner.known->focus = focused.focus;
  Checkpoint checkpoint(cause, failure, inner.known);
  inner.on_smaller = [&](ShrinkResult smaller) {
    smaller.is_minimal = false;
    if (checkpoint.update(smaller) && options.on_smaller)
      options.on_smaller(completed(*checkpoint.saved()));
  };
  std::optional<ShrinkResult> result = shrink_by_kind(runner, focused, inner);
  if (result && Watchdog::interrupted() != 0) {
    checkpoint.update(*result);
    result = checkpoint.saved();
  }
  return result ? std::optional(completed(*result)) : std::nullopt;
}

}  // namespace ordeal::tools
