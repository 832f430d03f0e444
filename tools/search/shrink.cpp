#include "tools/search/shrink.hpp"

#include <algorithm>
#include <tuple>

#include "tools/crash/guarded_run.hpp"
#include "tools/deploy/deployment_protocol.hpp"
#include "tools/run/programs.hpp"
#include "tools/scenario/load_checks.hpp"
#include "tools/search/explicit_run.hpp"
#include "tools/search/run_minimizer.hpp"
#include "tools/search/server_shrink.hpp"
#include "tools/search/simplify.hpp"
#include "tools/search/small_cluster_search.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kFewTried = 5'000;
constexpr std::uint64_t kSeedsTried = 3'000;
constexpr std::size_t kFailures = 6;  // failures collected per round of a sweep
constexpr std::size_t kBegins = 3;    // how many of the smallest are shrunk
constexpr int kRounds = 4;            // maximum rounds per sweep

Scenario with_seed(Scenario scenario, std::uint64_t seed) {
  scenario.seeds = {seed, seed};
  return scenario;
}

// Returns `run` reduced to three nodes of each kind, if the protocol allows that.
Scenario with_few_nodes(Scenario run, const protocols::ProtocolSpec& spec) {
  return with_at_most_nodes(std::move(run), spec, 3);
}

// Returns a cheaper version of `run` with the same protocol and random faults: three nodes, two
// clients and a few seconds.
Scenario small_world(const Scenario& run, const protocols::ProtocolSpec& spec) {
  Scenario counterexample = with_few_nodes(run, spec);
  const auto is_of_client = [&](const Scenario::ClockSetting& clock) {
    return std::ranges::count(run.nodes, clock.node) == 0;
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

class Search {
 public:
  Search(CandidateRunner& runner, const Scenario& run, const ShrinkOptions& options)
      : runner_(runner), run_(run), options_(options) {}

  // Tries scenarios from the cheapest up to the original run, until the counterexample is small.
  void go() {
    if (options_.known) shrink_explicit({*options_.known});
    if (is_small()) return;
    if (run_.steps.empty()) {
      const Scenario counterexample = small_world(run_, runner_.spec());
      const Scenario little = small_base_scenario(counterexample);
      const FaultPool pool = faults_of(with_few_nodes(run_, runner_.spec()));
      const std::vector<Step> operations = operations_of(little);
      sweep(kFewTried, [&](std::uint64_t number) {
        return random_small_scenario(little, runner_.spec(), pool, operations, number + 1);
      });
      if (is_small()) return;
      sweep(kSeedsTried,
            [&](std::uint64_t number) { return with_seed(counterexample, number + 1); });
      if (is_small()) return;
    }
    if (!best_) shrink(run_);
  }

  std::optional<ShrinkResult> best() { return std::move(best_); }

 private:
  bool is_small() const {
    return best_ && best_->scenario.faults.size() <= 2 && best_->scenario.steps.size() <= 8 &&
           best_->scenario.overrides.size() <= 4;
  }

  std::vector<Step> operations_of(const Scenario& scenario) const {
    RunOptions options;
    options.list_decisions = true;
    return run_guarded(scenario, runner_.spec(), options).requests;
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
    runner_.each(most - first, from_first, [&](const CandidateRunner::Failure& failure) {
      failures.push_back(failure);
      failures.back().number += first;
      return failures.size() < kFailures;
    });
    return failures;
  }

  void shrink(const Scenario& begin) {
    RunOptions options;
    options.seed = begin.seeds.first;
    options.list_decisions = true;
    const RunResult result = run_guarded(begin, runner_.spec(), options);
    const std::vector<Scenario> written = {explicit_run(begin, result, Recovery::as_steps),
                                           explicit_run(begin, result, Recovery::unchanged)};
    shrink_explicit(written);
  }

  // Shrinks the first scenario in `written` that reproduces the violation.
  void shrink_explicit(const std::vector<Scenario>& written) {
    const auto broken = runner_.first(written.size(), [&](auto number) { return written[number]; });
    if (!broken) return;
    RunMinimizer smaller(runner_, written[broken->number], broken->record);
    const bool is_minimal = smaller.shrink();
    if (best_ && size_of(best_->scenario) <= size_of(smaller.scenario())) return;
    best_ = ShrinkResult{smaller.scenario(), smaller.record(), is_minimal, runner_.runs(),
                         runner_.events()};
    if (options_.on_smaller) options_.on_smaller(*best_);
  }

  CandidateRunner& runner_;
  const Scenario& run_;
  const ShrinkOptions& options_;
  std::optional<ShrinkResult> best_;
};

// Most failures do not need an open loop, and only a closed loop can be written as a short script.
// The search for one comes second, because it may use up the budget.
std::optional<ShrinkResult> shrink_open_loop(CandidateRunner& runner, const Scenario& run,
                                             const ShrinkOptions& options) {
  constexpr std::int64_t kClosedLoopPerMinute = 20 * 60;
  std::optional<ShrinkResult> open = shrink_under_load(runner, run, options);
  if (open && !open->scenario.workload.arrivals) return open;  // from ShrinkOptions::known
  Scenario closed = run;
  closed.workload.arrivals.reset();
  closed.workload.operations_per_minute = kClosedLoopPerMinute;
  const ShrinkOptions fresh{options.limits, {}, options.on_smaller};
  Search search(runner, closed, fresh);
  search.go();
  std::optional<ShrinkResult> scripted = search.best();
  return scripted ? scripted : open;
}

}  // namespace

std::optional<ShrinkResult> shrink(const Scenario& run, const protocols::ProtocolSpec& spec,
                                   const RunRecord& failure, const ShrinkOptions& options) {
  const FailureIdentity property = FailureIdentity::of(failure);
  Scenario expecting = run;  // expects only the shrunk violation; the original run may have more
  sim::Decisions decisions(run.seeds.first, run.overrides, run.randomness);
  expecting.settings = draw_settings(run, decisions);  // fixed across all seeds tried
  expecting.randomized_settings.clear();
  if (failure.crash) expecting.expect = {};
  std::string& what = expecting.expect.violation_name;
  if (!what.empty() && what != property.code) what = property.check;
  const bool has_servers = run.protocol == kDeployment;
  CandidateRunner::Limits limits = options.limits;
  if (has_servers) limits.runs_max = std::min(limits.runs_max, kServerShrinkRunsMax);
  CandidateRunner runner(spec, property, limits);
  if (is_load_code(property.code)) return shrink_under_load(runner, expecting, options);
  std::erase_if(expecting.checks,
                [](const Check& check) { return check.kind == Check::Kind::load; });
  if (has_servers) return shrink_server_run(runner, expecting, options);
  if (run.workload.arrivals) return shrink_open_loop(runner, expecting, options);
  Search search(runner, expecting, options);
  search.go();
  return search.best();
}

}  // namespace ordeal::tools
