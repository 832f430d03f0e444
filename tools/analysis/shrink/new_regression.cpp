#include "tools/analysis/shrink/new_regression.hpp"

#include <algorithm>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/fault_events.hpp"
#include "tools/analysis/shrink/other_crashes.hpp"
#include "tools/analysis/shrink/other_properties.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/node_errors.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/run/test_names.hpp"
#include "tools/core/run/verdict.hpp"
#include "tools/core/scenario/former_names.hpp"

namespace ordeal::tools {
namespace {

// Searches `family` until it has found enough failures to bound their rate.
SearchTally measure(const Scenario& regression, const RunFamily& family, SearchBudget budget,
                    int jobs) {
  const std::uint64_t wanted = regression.traits().runs_processes ? 8 : 30;
  return search_family(regression, family, 1, budget, jobs,
                       [&](const SearchTally& found) { return found.recurrences >= wanted; });
}

// Returns the keys of `measured` and, if runs are cheap, of some further seeds. The measurement of
// a frequent bug is too short to meet the others.
std::set<FailureKey> keys_in_original(const Scenario& regression, const SearchTally& measured,
                                      int jobs) {
  constexpr std::uint64_t kSeedsMin = 40, kSystemCallsMax = 200'000;
  std::set<FailureKey> keys = measured.keys;
  if (measured.seeds >= kSeedsMin || measured.seeds == measured.recurrences) return keys;
  const auto is_enough = [](const SearchTally& tally) {
    return tally.system_calls > kSystemCallsMax;
  };
  keys.merge(search_family(regression, in_original, measured.seeds + 1,
                           {kSeedsMin - measured.seeds, kCheapEvents}, jobs, is_enough, true)
                 .keys);
  return keys;
}

FailureRate rate_of(const SearchTally& tally) {
  return {tally.recurrences,
          std::max<std::uint64_t>(tally.recurrences + tally.other_failures + tally.passed, 1)};
}

// The search around the saved run only adds to that in the original scenario, so it is short.
std::uint64_t near_runs_for(const Scenario& regression, int jobs) {
  constexpr std::uint64_t kRunsOfPrograms = 4;
  if (regression.traits().runs_processes) return kRunsOfPrograms;
  const SearchBudget budget = search_budget(regression, 50);
  const FailureRate rate = rate_of(measure(regression, near_saved_run, budget, jobs));
  return std::min(seeds_for_rate(regression, rate).value_or(UINT64_MAX) / 2, budget.seeds);
}

// Builds a name such as "raft_stale_read" from the protocol and the failure description up to its
// first colon.
std::string name_of(const std::string& protocol, const std::string& violation) {
  std::string name = protocol;
  bool is_word = false;
  for (const char c : violation.substr(0, violation.find(':'))) {
    const bool was_word = is_word;
    is_word = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    if (is_word && !was_word) name += '_';
    if (is_word) name += c;
  }
  return name;
}

// Returns `run` as a regression whose only check, if possible, is the violated one. Expected
// results are removed from the script, because they describe the faulty behavior.
Scenario guard_against(const RunResult& failure, const Scenario& run) {
  Scenario out = run;
  out.expect = {};
  std::string system = run.backend->system_name();
  if (system.empty()) system = run.protocol;
  const FailureKey key = record_of(run, failure).key;
  out.guards.emplace().breaks = FailurePattern::of(key);
  out.guards->site = key.site;
  out.focus.reset();
  exclude_from_known(key, effective_kinds(failure.faults), out.known_failures);
  ExpectedResult any;
  any.is_any = true;
  for (Step& step : out.steps) step.result = any;
  if (failure.verdict == RunVerdict::broken) {
    out.about = failure.has_crashed() || is_runtime_error(key.code)
                    ? failure_title(*failure.failure)
                    : failure.failure->text();
    out.name = name_of(system, out.about);
    return out;
  }
  const CheckResult& broken = *failure.leading_check();
  out.name = name_of(system, broken.check.is<ProgressCheck>() ? "no progress" : broken.title);
  out.about = broken.property ? broken.title : broken.name + ": " + broken.title;
  out.checks = {broken.check};
  if (run.server_traits().checks_all_properties) {
    if (!broken.property) out.checks.emplace_back().kind = AllPropertiesCheck{};
  } else if (broken.property) {
    out.checks.front().kind = PropertyCheck{};
    out.checks.front().name = broken.name;
  }
  // Liveness checks prolong a run, and the failure may need that time.
  const bool is_late = std::ranges::any_of(failure.failures(), [&](const RunFailure& each) {
    return each.key == key && sim::Duration(each.at_ns) > run.run_time;
  });
  if (is_late && !run_and_confirm(out).has(key)) out.checks = run.checks;
  return out;
}

// Returns the value of `guards.original` for the failure `key` of `regression`.
std::shared_ptr<const Scenario> original_of(const Scenario& regression, Scenario run,
                                            const FailureKey& key) {
  if (run.guards && run.guards->original && run.guards->breaks.matches(key))
    return run.guards->original;
  run.focus = FailurePattern::of(key);
  const RunResult result = run_and_confirm(run);
  // A checker reports one anomaly, which may not be that of the shrunk run.
  const bool fails_alike = has_failed(result) && record_of(run, result).key.check == key.check;
  Scenario original = fails_alike ? guard_against(result, run) : regression;
  original.name = run.name;
  original.drawn = run.drawn;
  original.guards.reset();
  original.known_failures.clear();  // Those of the regression apply.
  return std::make_shared<Scenario>(std::move(original));
}

// A replay takes a fault that never begins as a sign that an edit has removed its event. A rare
// event could be missing by chance.
Strings idle_faults_of(const Scenario& regression, SearchTally tally) {
  Strings idle;
  for (const sim::PlannedFault& planned : regression.guards->original->faults) {
    const std::uint64_t begun = tally.begun_faults[planned.id];
    const bool is_needed = begun > 0 && contains(fault_ids(regression), planned.id);
    if (planned.trigger && !is_needed && 2 * begun < tally.recurrences) idle.push_back(planned.id);
  }
  return idle;
}

template <class T>
void add_missing(const std::vector<T>& items, std::vector<T>& list) {
  for (const T& item : items) {
    if (!std::ranges::contains(list, item)) list.push_back(item);
  }
}

// A refresh may have found a more frequent bug with the same key, which must not shorten the
// search.
void inherit_from_former(const RegressionGuard& former, RegressionGuard& guards) {
  guards.names = former.names;
  copy_choices_of_user(former, guards);
  const FailureRate rate = former.rate;
  if (rate.failed > 0 && rate.failed * guards.rate.seeds < guards.rate.failed * rate.seeds)
    guards.rate = rate;
}

// Returns RegressionGuard::assertions. That of another bug need not remain.
Strings assertions_of(const FailureKey& key, const RunResult& result) {
  const bool is_alone = std::ranges::all_of(
      result.failures(), [&](const RunFailure& each) { return each.key == key; });
  Strings assertions(std::from_range, result.cluster.failed_assertions);
  std::erase_if(assertions,
                [&](const std::string& each) { return !is_alone && !key.cause.contains(each); });
  return assertions;
}

// Sets RegressionGuard::assertions and `test`, and `others` for a check or a target. A script that
// stops at the failure goes on once that is known, as it will after the fix, and may then run
// further tests with the same name, or further targets.
void record_guarded_test(Scenario regression, const FailureKey& key, const RunResult& result,
                         RegressionGuard& guards) {
  guards.assertions = assertions_of(key, result);
  const std::optional<GuardedTest>& failed = result.cluster.guarded_test;
  if (!failed && !is_target_cause(key.cause)) return;
  regression.known_failures.emplace_back().pattern = FailurePattern::of(key);
  const RunResult continued = run_and_confirm(regression);
  if (failed) {
    guards.test = continued.cluster.guarded_test.value_or(*failed);
    guards.test.file = failed->file;
    guards.test.steps = failed->steps;
    for (const RunFailure& other : result.failures()) {
      // The steps show whether such a failure comes to end the script before the guarded check.
      if (other.is_known && !failed->steps.empty() && other.key.check == key.check &&
          key.cause.starts_with("FAIL") && other.key.cause.starts_with("FAIL"))
        guards.others.push_back(FailurePattern::exactly(other.key));
    }
  }
  if (!is_target_cause(key.cause)) return;
  for (const RunFailure& other : continued.failures()) {
    if (other.key.check == key.check && other.key != key && is_target_cause(other.key.cause))
      guards.others.push_back(FailurePattern::exactly(other.key));
  }
}

}  // namespace

std::optional<Scenario> new_regression(Scenario shrunk, const Scenario& original, int jobs) {
  if (original.focus) shrunk.focus = original.focus;
  const RunResult failure = run_and_confirm(shrunk);
  if (!has_failed(failure)) return std::nullopt;
  const FailureKey key = record_of(shrunk, failure).key;
  shrunk = guard_against(failure, shrunk);
  shrunk.focus = FailurePattern::exactly(key);
  if (shrunk.traits().runs_processes && run_and_confirm(without_faults(shrunk)).has(key))
    shrunk = without_faults(shrunk);  // See may_be_unsuitable() in regression_edits.cpp.
  shrunk = tie_faults_to_events(shrunk, [&](const RunResult& result) { return result.has(key); });
  RunResult result;
  const BinaryHashes hashes =
      shrunk.backend->hashes_of_run([&] { result = run_and_confirm(shrunk); }, {});
  if (!result.has(key)) return std::nullopt;
  Scenario regression = guard_against(result, shrunk);
  RegressionGuard& guards = *regression.guards;
  guards.binaries = hashes;
  record_guarded_test(shrunk, key, result, guards);
  // An assertion that is no longer reached, or no longer exists, has not been shown to hold.
  const CheckResult* check = result.leading_check();
  if (check != nullptr && check->property &&
      check->property->required_in != protocols::RequiredIn::no_run)
    guards.reached.push_back({FailureCondition::Kind::property, check->property->name, "", ""});
  guards.original = original_of(regression, original, key);
  guards.breaks = FailurePattern::exactly(key);  // Other rules of its property do not count.
  guards.runs = near_runs_for(regression, jobs);
  const SearchTally tally = measure(regression, in_original, search_budget(regression, 2), jobs);
  guards.rate = rate_of(tally);
  if (is_crash(key))
    guards.others = find_other_crashes(key, original, keys_in_original(regression, tally, jobs));
  if (original.guards && original.guards->original == guards.original)
    inherit_from_former(*original.guards, guards);
  guards.idle_faults = idle_faults_of(regression, tally);
  record_names(regression);
  guards.rules = count_rules(regression, key, tally, jobs);
  add_missing(find_held_properties(regression, original, jobs), guards.held);
  add_missing(find_held_checks(regression, original, jobs), guards.held);
  regression.drawn.reset();
  guards.breaks = FailurePattern::of(key);
  return regression;
}

void copy_choices_of_user(const RegressionGuard& former, RegressionGuard& guards) {
  guards.budget = former.budget;
  add_missing(former.held, guards.held);
  add_missing(former.others, guards.others);
}

// A copy of the bug's own entry would outlive the fix, and excuse a recurrence. A broader entry
// must still cover its other failures.
void exclude_from_known(const FailureKey& key, const std::set<std::string>& fault_kinds,
                        std::vector<KnownFailure>& entries) {
  const FailurePattern own =
      FailurePattern::of({key.code, key.check, key.subject});  // A cause may be renamed.
  const auto covers_key = [&](const KnownFailure& known) {
    return known.matches(key) && (known.needs.empty() || fault_kinds.contains(known.needs));
  };
  for (KnownFailure& known : entries) {
    const bool is_own = known.pattern.check == own.check && known.pattern.subject == own.subject &&
                        (known.pattern.code == own.code || !own.subject.empty());
    if (!covers_key(known) || is_own) continue;
    known.except.push_back(own);
    if (!known.pattern.cause.empty() && !key.cause.empty())
      known.except.push_back(FailurePattern::of({.cause = key.cause}));
  }
  std::erase_if(entries, covers_key);
}

}  // namespace ordeal::tools
