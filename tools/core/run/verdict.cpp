#include "tools/core/run/verdict.hpp"

#include <algorithm>

#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/further_anomalies.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns true if a known failure has stopped the service, which explains why `reason` is
// inconclusive. Too long an outage is another bug than a service that never recovers.
bool has_known_outage(const RunResult& result, const CheckResult& reason) {
  const bool is_lasting = is_suspected_failure(reason.code) || reason.code == kFailingCommandCode ||
                          (reason.code == kNoUpdateCode && result.clients.updates.are_invisible);
  return result.is_failure_known ||
         std::ranges::any_of(result.checks, [&](const CheckResult& check) {
           if (result.have_servers_recovered && is_lasting && check.property) return false;
           return check.is_known &&
                  (check.name == kNoCrashProperty || check.check.is<ProgressCheck>() ||
                   (check.check.is<AvailabilityCheck>() && reason.code != kNoFinalStateCode &&
                    !is_suspected_failure(reason.code)) ||
                   (check.property && check.property->kind == protocols::PropertyKind::eventually));
         });
}

// Returns true if an outage can be the reason why `check` is inconclusive.
bool may_follow_outage(const CheckResult& check, const RunResult& result) {
  const bool is_required =
      check.property && check.property->required_in == protocols::RequiredIn::every_run;
  return check.code != kNoFaultCode && check.code != kPartlyCheckedCode && !is_required &&
         !(check.report && check.report->exhausted) &&
         (result.clients.operations_ok > 0 || !result.clients.has_requests);
}

// The faults go on after the exit of an `exec` node, because one of them may restart it.
bool has_ended_before_faults(const RunResult& result) {
  if (result.faults.empty()) return true;
  const sim::Time first = result.faults.front().began;
  return result.failure->time < first &&
         std::ranges::none_of(result.clients.waits, [first](const ClientWait& wait) {
           return wait.is_served && wait.ended > first;
         });
}

bool is_excused(const CheckResult& check, const RunResult& result) {
  return check.verdict == RunVerdict::inconclusive && has_known_outage(result, check) &&
         may_follow_outage(check, result);
}

// The first inconclusive check gives the run its code, by which a sweep may set it aside. A
// suspected failure therefore comes first, and an unknown one before a known one.
void lead_with_suspicion(const Scenario& scenario, RunResult& result) {
  const auto rank = [&](const CheckResult& check) {
    if (!is_suspected_failure(check.code) || is_excused(check, result)) return 0;
    return is_known(scenario.known_failures, {check.code}) ? 1 : 2;
  };
  const auto first = std::ranges::max_element(result.checks, {}, rank);
  if (first != result.checks.end()) std::rotate(result.checks.begin(), first, first + 1);
}

}  // namespace

std::vector<const KnownFailure*> matching_known_failures(const Scenario& scenario,
                                                         const FailureKey& key,
                                                         const std::set<std::string>& fault_kinds) {
  if (scenario.expect.violation && !key.check.empty() && scenario.expect.failure.matches(key))
    return {};
  if (scenario.focus && scenario.focus->matches(key)) return {};
  std::vector<const KnownFailure*> entries;
  for (const KnownFailure& known : scenario.known_failures) {
    if (known.matches(key) && (known.needs.empty() || fault_kinds.contains(known.needs)))
      entries.push_back(&known);
  }
  return entries;
}

std::set<std::string> kinds_to_confirm(const Scenario& scenario, const FailureKey& key,
                                       const std::set<std::string>& fault_kinds) {
  std::set<std::string> kinds;
  for (const KnownFailure* known : matching_known_failures(scenario, key, fault_kinds))
    kinds.insert(known->needs);
  if (kinds.contains("")) kinds.clear();
  return kinds;
}

Scenario without_fault_kinds(Scenario scenario, const std::set<std::string>& kinds) {
  sim::Decisions decisions(scenario.seeds.first, scenario.overrides, scenario.randomness);
  std::ranges::move(
      sim::draw_faults(decisions, scenario.nodes, scenario.random_faults, scenario.run_time),
      std::back_inserter(scenario.faults));
  scenario.random_faults.clear();
  std::erase_if(scenario.faults,
                [&](const auto& each) { return kinds.contains(each.fault->kind()); });
  std::ranges::stable_sort(scenario.faults, {}, &sim::PlannedFault::at);
  return scenario;
}

std::string refuted_text(const FailureKey& key, const std::set<std::string>& kinds) {
  return key.name() + " is not the known failure: it also occurs without " + joined(kinds, ", ");
}

bool has_new_failure(const RunResult& result) {
  return !std::ranges::all_of(result.failures(), &RunFailure::is_known) &&
         !(result.failure && result.failure->kind == sim::FailureKind::script);
}

void replace_by_control_run(RunResult& result, RunResult control,
                            const std::set<std::string>& kinds) {
  control.replaced_failures = result.failures();
  control.warnings.push_back({"", "this is the run without the " + joined(kinds, " and ") +
                                      " after which the seed seemed to have only known failures"});
  result = std::move(control);
}

std::string unconfirmed_text(const FailureKey& key, const std::set<std::string>& kinds) {
  return key.name() + " may not be the known failure: the run without " + joined(kinds, ", ") +
         " did not pass either";
}

void set_known(const FailureKey& key, bool is_known, RunResult& result) {
  if (result.failure && failure_key(*result.failure) == key) result.is_failure_known = is_known;
  for (CheckResult& check : result.checks) {
    if (check.evaluation() != Evaluation::violated || check.key() != key) continue;
    check.is_known = is_known;
    check.verdict = is_known ? RunVerdict::pass : RunVerdict::violation;
  }
}

void mark_known_failures(const Scenario& scenario, RunResult& result) {
  if (scenario.known_failures.empty()) return;
  const std::set<std::string> kinds = effective_kinds(result.faults);
  const auto mark = [&](const FailureKey& key) {
    set_known(key, !matching_known_failures(scenario, key, kinds).empty(), result);
  };
  if (result.failure) mark(failure_key(*result.failure));
  for (const RunFailure& failure : result.failures()) mark(failure.key);
  const auto says_anything = [](const CheckResult& check) {
    return check.evidence > 0 || check.code == kPartlyCheckedCode;
  };
  if (!result.is_failure_known) return;
  const auto is_requested = [](const FaultEffect& effect) {
    return effect.outcome != FaultOutcome::disabled;
  };
  if (result.clients.operations_ok == 0 && std::ranges::none_of(result.checks, says_anything)) {
    add_inconclusive_reason(kPartlyCheckedCode,
                            "a known failure ended the run before anything was checked", result);
  } else if (has_ended_before_faults(result) &&
             std::ranges::any_of(result.fault_effects, is_requested) &&
             scenario.evidence.faults != RequiredEvidence::Faults::optional) {
    add_inconclusive_reason(kPartlyCheckedCode,
                            "a known failure ended the run before its first fault", result);
  } else if (result.clients.recovery.has_retracted_reads &&
             !result.clients.recovery.has_final_reads) {
    add_inconclusive_reason(kPartlyCheckedCode,
                            "a known failure ended the run while updates were missing", result);
  }
}

bool suspects_other_failure(const Scenario& scenario, const RunResult& result) {
  return std::ranges::any_of(result.checks, [&](const CheckResult& check) {
    return is_suspected_failure(check.code) && !is_known(scenario.known_failures, {check.code}) &&
           (check.code == kUnconfirmedFailureCode || !has_known_outage(result, check));
  });
}

void settle_verdict(const Scenario& scenario, RunResult& result) {
  result.focus =
      scenario.focus.value_or(scenario.guards ? scenario.guards->breaks : FailurePattern());
  // A part of a run cannot pass.
  result.verdict = result.ended_by.empty() ? RunVerdict::pass : RunVerdict::inconclusive;
  for (const CheckResult& check : result.checks) {
    if (!is_excused(check, result)) result.verdict = std::max(result.verdict, check.verdict);
  }
  lead_with_suspicion(scenario, result);
  if (!result.failure || result.is_failure_known) return;
  const bool spins = result.failure->kind == sim::FailureKind::spin;
  result.verdict = std::max(result.verdict, spins ? RunVerdict::inconclusive : RunVerdict::broken);
  // If the run deviated from its script, the check results say nothing about the scripted case.
  const bool left_script = result.failure->kind == sim::FailureKind::script;
  const bool is_in_focus =
      !spins && !result.focus.empty() && result.focus.matches(failure_key(*result.failure));
  if (left_script || is_in_focus) result.verdict = RunVerdict::broken;
}

}  // namespace ordeal::tools
