#include "tools/analysis/shrink/regression.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/fault_model.hpp"
#include "tools/analysis/shrink/needed_faults.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/further_anomalies.hpp"
#include "tools/core/run/regression_conditions.hpp"
#include "tools/core/run/verdict.hpp"
#include "tools/core/scenario/site_source.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/sweep/fault_attribution.hpp"
#include "tools/core/sweep/sweep.hpp"

namespace ordeal::tools {
namespace {

const protocols::Warning* unrun_test(const RunResult& result) {
  const auto found = std::ranges::find(result.warnings, kUnrunTestCode, &protocols::Warning::code);
  return found == result.warnings.end() ? nullptr : &*found;
}

// Returns why a run that did not fail says nothing about the bug, or an empty string. After a fix,
// all operations of a script may rightly fail.
std::string missing_evidence(const Scenario& scenario, const RunResult& result) {
  if (const protocols::Warning* warning = unrun_test(result)) return warning->text;

  if (std::string unmet = describe_unmet_conditions(scenario, result); !unmet.empty()) return unmet;
  for (const CheckResult& check : result.checks) {
    if (check.code == kPartlyCheckedCode) return check.title;
    if (check.verdict == RunVerdict::inconclusive && check.property &&
        check.property->required_in == protocols::RequiredIn::every_run)
      return "this was never observed: " + check.name;
    if (check.is_about_run && (scenario.steps.empty() || check.code == kNoFaultCode))
      return check.title;
  }
  return "";
}

// Returns true if the system worked without ever taking the action that the guarded property
// checks. A correct fix may have removed that action. A known failure also excuses a lack of
// evidence.
bool may_lack_evidence(const Scenario& scenario, const RunResult& result) {
  if (std::ranges::any_of(result.failures(), &RunFailure::is_known)) return true;
  if (std::ranges::contains(result.checks, kUnconfirmedFailureCode, &CheckResult::code))
    return true;
  if (unrun_test(result) != nullptr && result.verdict == RunVerdict::pass) return true;
  if (result.failure || scenario.server_traits().has_dynamic_properties) return false;
  const auto is_idle = [&](const CheckResult& check) {
    return check.property && check.evidence == 0 && is_guarded_check(scenario, check);
  };
  const bool has_worked =
      std::ranges::any_of(result.protocol.properties, &protocols::Property::checks);
  // The property may have become an assertion, which leaves no evidence.
  const FailureKey guarded = scenario.guards->breaks.literal_key();
  if (!scenario.traits().runs_processes && !guarded.check.empty() &&
      !std::ranges::contains(result.checks, guarded.check, &CheckResult::name))
    return has_worked || result.clients.operations_ok > 0;
  return has_worked && std::ranges::any_of(result.checks, is_idle);
}

// Returns true if the run is inconclusive because its service or its comparison has stopped. Final
// reads that are merely late hide nothing from a property.
bool is_cut_short(const Scenario& scenario, const RunResult& result) {
  const RecoveryService& service = result.clients.recovery;
  const bool is_only_late = service.probes_began && !service.missing_service &&
                            std::ranges::all_of(scenario.checks, &Check::is<PropertyCheck>);
  const auto has_stopped = [is_only_late](const CheckResult& check) {
    const bool is_required =
        check.property && check.property->required_in == protocols::RequiredIn::every_run;
    return check.verdict == RunVerdict::inconclusive &&
           (is_required || (check.code == kNoFinalStateCode && !is_only_late) ||
            check.code == kPartlyCheckedCode || check.code == kUnreadyProgramCode ||
            is_suspected_failure(check.code));
  };
  return result.verdict == RunVerdict::inconclusive &&
         (result.failure || std::ranges::any_of(result.checks, has_stopped));
}

bool fails_regression(const Scenario& regression, const RunResult& result) {
  return has_failed(result) || has_guarded_failure(regression, result);
}

// Returns a record with the status that this seed alone supports. Its verdict is inconclusive
// only if the run was cut short.
RunRecord record_of_member(const Scenario& regression, const Scenario& scenario,
                           const RunResult& result, std::uint64_t k, std::uint64_t events) {
  RunRecord record = record_of(scenario, result);
  const bool has_stalled = result.failure && (crash_code(*result.failure) == kStallCode ||
                                              result.failure->kind == sim::FailureKind::spin);
  record.seed = k;
  record.events = events + (has_stalled ? kStallEvents : 0);
  const std::string reason = std::exchange(record.title, missing_evidence(scenario, result));
  if (record.verdict == RunVerdict::inconclusive && !is_cut_short(scenario, result))
    record.verdict = RunVerdict::pass;
  using enum RegressionStatus;
  record.regression_status = fails_regression(regression, result)  ? fails
                             : record.title.empty()                ? fixed
                             : may_lack_evidence(scenario, result) ? not_reproduced
                                                                   : stale;
  if (record.verdict == RunVerdict::inconclusive &&
      (record.title.empty() || suggests_bug(record.key.code)))
    record.title = reason;
  for (const protocols::Property& property : result.protocol.properties) {
    for (const protocols::CallSite& rule : property.held_rules)
      record.held_rules[property.name][rule.text()] = true;
    for (const protocols::PropertyViolation& violation : property.first_violations)
      record.held_rules[property.name].erase(violation.key.site);
  }
  return record;
}

// Returns true if nothing was checked, operations have failed, and the faults were never healed.
bool may_be_blocked(const Scenario& scenario, const RunResult& result) {
  const auto has_evidence = [](const CheckResult& check) { return check.evidence > 0; };
  return result.clients.operations_ok < std::max<std::uint64_t>(result.clients.operations, 1) &&
         scenario.recovery_time == sim::Duration::zero() &&
         std::ranges::none_of(result.checks, has_evidence);
}

// Returns true if `time.recover` has ended while a program may still have been restarting.
bool may_be_recovering(const Scenario& scenario, const RunResult& result) {
  const auto is_late = [](const CheckResult& check) {
    return check.code == kNoFinalStateCode || check.code == kUnreadyProgramCode;
  };
  return scenario.traits().runs_processes && !has_performance_limit(scenario) &&
         scenario.recovery_time > sim::Duration::zero() &&
         scenario.recovery_time_max < kRecoveryTimeMax &&
         result.verdict == RunVerdict::inconclusive && std::ranges::any_of(result.checks, is_late);
}

// Tries one member of a family, in up to five runs. If one fails, `scenario` becomes that run.
RunRecord try_member(const Scenario& regression, Scenario& scenario, std::uint64_t k,
                     sim::StackPool* stacks) {
  // Observing events slows a C++ protocol down, which pays only if its bug is rare.
  constexpr std::uint64_t kPlainSeeds = 100;
  RunOptions options;
  options.stacks = stacks;
  const bool moves_faults =
      k > (scenario.traits().runs_processes ? 0 : kPlainSeeds) && !has_performance_limit(scenario);
  ObservedRun run = moves_faults ? observe_first_seed(scenario, options)
                                 : ObservedRun{run_and_confirm(scenario, options), {}};
  RunResult& result = run.result;
  std::uint64_t events = result.trace.event_count;
  std::uint64_t system_calls = result.cluster.system_calls;
  const auto try_instead = [&](const Scenario& other, bool only_if_failing) {
    RunResult outcome = run_and_confirm(other, options);
    events += outcome.trace.event_count;
    system_calls += outcome.cluster.system_calls;
    if (only_if_failing && !fails_regression(regression, outcome)) return;
    scenario = other;
    result = std::move(outcome);
  };
  for (const bool is_delayed : {false, true}) {
    if (!moves_faults || fails_regression(regression, result) || result.failure) break;
    if (is_delayed && !(scenario.server_traits().is_traced && k % 2 == 1)) break;
    if (const auto moved = move_faults_to_events(scenario, run, k, is_delayed))
      try_instead(*moved, true);
  }
  if (moves_faults && !fails_regression(regression, result) && !result.failure) {
    if (const auto later = after_slow_start(scenario, result))
      try_instead(*later, missing_evidence(scenario, result).empty());
  }
  // A fix may block the operations for as long as the faults last, or slow down a restart.
  if (!fails_regression(regression, result) &&
      (may_be_blocked(scenario, result) || may_be_recovering(scenario, result))) {
    Scenario healed = scenario;
    healed.recovery_time = std::max<sim::Duration>(healed.recovery_time, std::chrono::seconds(2));
    healed.recovery_time_max = kRecoveryTimeMax;
    try_instead(healed, false);
  }
  RunRecord record = record_of_member(regression, scenario, result, k, events);
  record.system_calls = system_calls;
  return record;
}

// Returns true if the guarded failure of `member` needs other kinds of fault than the saved run
// has. A frequent bug with the same key would otherwise inflate the rate.
bool has_other_cause(const Scenario& regression, const Scenario& member, RunRecord record) {
  if (!regression.traits().runs_processes || regression.faults.empty() || !is_shrinkable(record) ||
      !regression.guards->breaks.matches(record.key))
    return false;
  std::set<std::string> own, foreign;
  for (const std::string& kind : effective_kinds(record.faults)) {
    const auto is_alike = [&](const sim::PlannedFault& saved) {
      return fault_family(saved.fault->kind()) == fault_family(kind);
    };
    (std::ranges::any_of(regression.faults, is_alike) ? own : foreign).insert(kind);
  }
  if (foreign.empty()) return false;
  record.seed = member.seeds.first;
  Variation variation;
  return own.empty() ||
         run_without_kinds({member, member.backend->spec(), record, record.control_overrides},
                           record, foreign, variation) == Recurrence::no_failure;
}

void add_to_tally(const RunRecord& record, const FailurePattern& guarded, SearchTally& tally) {
  ++tally.seeds;
  tally.events += record.events;
  tally.system_calls += record.system_calls;
  for (const RunRecord::FaultSummary& fault : record.faults) ++tally.begun_faults[fault.id];
  for (const RunFailure& failure : record.failures) tally.keys.insert(failure.key);
  if (record.regression_status != RegressionStatus::fails)
    merge_coverage(record.held_rules, tally.held_rules);
  tally.has_test_caveat |=
      std::ranges::contains(record.warnings, kTestCaveatCode, &protocols::Warning::code);
  if (record.verdict == RunVerdict::inconclusive && tally.cut_short++ == 0)
    tally.cut_short_reason = record.title;
  tally.is_served = tally.is_served || record.ok > 0;
  if (record.regression_status == RegressionStatus::fixed) {
    ++tally.passed;
  } else if (record.regression_status != RegressionStatus::fails) {
    tally.unevaluated += record.regression_status == RegressionStatus::not_reproduced;
    if (tally.missing.empty()) tally.missing = record.title;
  } else if (record.has(guarded)) {
    if (tally.recurrences++ == 0) tally.failing = record.seed;
  } else {
    ++tally.other_failures;
    if (!tally.failing) tally.failing = record.seed;
  }
}

}  // namespace

bool SearchTally::has_failure_of(const std::string& check) const {
  return std::ranges::contains(keys, check, &FailureKey::check);
}

bool has_failed(const RunResult& result) {
  if (result.verdict == RunVerdict::violation) return true;
  return result.verdict == RunVerdict::broken && result.failure &&
         result.failure->kind != sim::FailureKind::script;
}

bool has_fault_like(const Scenario& regression, const std::string& kind) {
  const std::set<std::string> saved = listed_fault_kinds(regression);
  return regression.traits().runs_processes
             ? std::ranges::contains(saved, kind)
             : std::ranges::contains(saved, fault_family(kind), fault_family);
}

bool has_guarded_failure(const Scenario& regression, const RunResult& result) {
  const bool has_left_script = result.failure && result.failure->kind == sim::FailureKind::script;
  // An entry describes another bug if it names another site, or needs a kind of fault that the
  // saved run lacks.
  const auto is_own = [&](const KnownFailure* known) {
    const RegressionGuard& guards = *regression.guards;
    const std::string& site = known->pattern.site;
    const bool is_same_site =
        known->pattern.source.empty() || guards.site_source.empty()
            ? FailurePattern{.site = has_caller(guards.site) ? site : without_caller(site)}.matches(
                  {.site = guards.site})
            : is_same_source(known->pattern.source, guards.site_source);
    return is_same_site && (known->needs.empty() || has_fault_like(regression, known->needs));
  };
  return !has_left_script && std::ranges::any_of(result.failures(), [&](const RunFailure& failure) {
    const auto entries =
        matching_known_failures(regression, failure.key, effective_kinds(result.faults));
    return regression.guards->breaks.matches(failure.key) &&
           (!failure.is_known || entries.empty() || std::ranges::any_of(entries, is_own));
  });
}

bool is_recurrence(const Scenario& regression, const Scenario& run) {
  const RunResult result = run_and_confirm(run);
  return has_guarded_failure(regression, result) &&
         !has_other_cause(regression, run, record_of(run, result));
}

SearchBudget search_budget(const Scenario& regression, std::uint64_t divisor) {
  SearchBudget budget{10'000, 20'000'000};
  if (regression.traits().runs_processes) budget = {400, 2'000'000};
  if (regression.guards->budget) budget = {*regression.guards->budget, UINT64_MAX};
  return {std::max<std::uint64_t>(budget.seeds / divisor, 1), budget.events / divisor};
}

SearchTally search_family(const Scenario& regression, const RunFamily& family, std::uint64_t first,
                          SearchBudget budget, int jobs,
                          const std::function<bool(const SearchTally&)>& is_enough,
                          bool counts_by_key) {
  SearchTally tally;
  if (Watchdog::interrupted() != 0) return tally;
  std::optional<sim::StackPool> stacks;
  SweepOptions sweep;
  sweep.first = first;
  sweep.last = first + budget.seeds - 1;
  sweep.processes = jobs;
  sweep.run = [&](std::uint64_t k) {
    Scenario member = family(regression, k);
    if (!stacks) stacks.emplace(member.stack_size);
    RunRecord record = try_member(regression, member, k, &*stacks);
    if (!counts_by_key && has_other_cause(regression, member, record)) record.failures.clear();
    return record;
  };
  sweep.died = [](std::uint64_t k, const std::string&) {
    RunRecord record;
    record.seed = k;
    record.events = kStallEvents;
    record.regression_status = RegressionStatus::fails;
    return record;
  };
  sweep.take = [&](const RunRecord& record) {
    add_to_tally(record, regression.guards->breaks, tally);
    return !is_enough(tally) && tally.events < budget.events;
  };
  sweep.tick = [](std::uint64_t) { return Watchdog::interrupted() == 0; };
  run_sweep(sweep);
  return tally;
}

Scenario failing_run_of(const Scenario& regression, const RunFamily& family, std::uint64_t k) {
  Scenario member = family(regression, k);
  try_member(regression, member, k, nullptr);
  return member;
}

// The bound is Wilson's, at 90% confidence. With that rate, 20 failures are due. If an edit has
// lowered it to a quarter, the search misses the bug once in 150 times; with 12 due, once in 20.
std::optional<std::uint64_t> seeds_for_rate(const Scenario& regression, FailureRate rate) {
  if (rate.failed == 0) return std::nullopt;
  constexpr double kZ = 1.2816;
  const double due = regression.traits().runs_processes ? 12 : 20;
  const auto failed = static_cast<double>(rate.failed);
  const auto seeds = static_cast<double>(std::max(rate.seeds, rate.failed));
  const double spread = kZ * std::sqrt(failed * (seeds - failed) / seeds + kZ * kZ / 4);
  const double bound = (failed + kZ * kZ / 2 - spread) / (seeds + kZ * kZ);
  return static_cast<std::uint64_t>(std::ceil(due / bound));
}

std::uint64_t cheap_seeds(const Scenario& regression, const SearchTally& tally) {
  constexpr std::uint64_t kSeedsMin = 60, kProgramEvents = 50'000, kSystemCalls = 200'000;
  const Scenario* original = regression.guards->original.get();
  if (original == nullptr || original->each_fault || tally.passed == 0) return 0;
  if (!regression.traits().runs_processes) return tally.events < kCheapEvents ? kCheapSeeds : 0;
  if (tally.system_calls > 0 && tally.system_calls < kSystemCalls) return 5 * kSeedsMin;
  // A test runner takes much longer for each system call than a server does.
  if (tally.system_calls > 0 && tally.system_calls < 4 * kSystemCalls &&
      !regression.server_traits().is_application)
    return 2 * kSeedsMin;
  return tally.events < kProgramEvents ? kSeedsMin : 0;
}

bool is_out_of_reach(std::uint64_t needed, const SearchTally& tally, SearchBudget budget) {
  const auto falls_short = [&](std::uint64_t spent, std::uint64_t limit) {
    return 4 * spent >= limit && tally.passed * limit / spent < needed;
  };
  return falls_short(tally.seeds, budget.seeds) || falls_short(tally.events, budget.events);
}

// Without an original scenario, this is what a pull request can afford.
std::optional<std::uint64_t> seeds_for_fix(const Scenario& regression) {
  const RegressionGuard& guards = *regression.guards;
  if (!guards.original)
    return guards.budget.value_or(regression.traits().runs_processes ? 40 : 100);
  const Scenario& original = *guards.original;
  std::optional<std::uint64_t> needed = seeds_for_rate(regression, guards.rate);
  if (original.each_fault && original.renamings == 1)
    return std::min(needed.value_or(UINT64_MAX), original.each_fault->combinations());
  if (needed) *needed *= original.renamings;
  return needed;
}

bool lacks_trigger(const Scenario& regression, const SearchTally& tally) {
  return std::ranges::any_of(
      regression.guards->original->faults, [&](const sim::PlannedFault& planned) {
        return planned.trigger && !tally.begun_faults.contains(planned.id) &&
               !std::ranges::contains(regression.guards->idle_faults, planned.id) &&
               has_fault_like(regression, planned.fault->kind());
      });
}

bool serves_without_faults(const Scenario& regression) {
  if (regression.clients.count == 0) return true;
  const ClientResult clients =
      run_and_confirm(
          without_faults(regression.guards->original ? in_original(regression, 0) : regression))
          .clients;
  return !clients.has_requests || std::ranges::any_of(clients.waits, &ClientWait::is_served);
}

std::string failure_rate_text(FailureRate rate) {
  if (rate.seeds == 0) return "the rate of the bug is unknown";
  return grouped(rate.failed) + " of " + grouped(rate.seeds) + " failed with the bug";
}

}  // namespace ordeal::tools
