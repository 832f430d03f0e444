#include "tools/core/run/check_run.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "checkers/classification/model_bounds.hpp"
#include "checkers/core/codes.hpp"
#include "checkers/registry/certify.hpp"
#include "checkers/registry/registry.hpp"
#include "tools/core/run/certificate_text.hpp"
#include "tools/core/run/check_availability.hpp"
#include "tools/core/run/check_cost.hpp"
#include "tools/core/run/check_load.hpp"
#include "tools/core/run/early_end.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/run/further_anomalies.hpp"
#include "tools/core/run/load_metrics.hpp"
#include "tools/core/run/refused_cas.hpp"
#include "tools/core/run/verdict.hpp"
#include "tools/core/scenario/sample.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kEndedEarlyCode = "EVD031";
constexpr const char* kNoHistoryCode = "EVD032";

RunVerdict run_verdict(checkers::Verdict verdict) {
  if (verdict == checkers::Verdict::unknown) return RunVerdict::inconclusive;
  return verdict == checkers::Verdict::valid ? RunVerdict::pass : RunVerdict::violation;
}

// Verifies the verdict's certificate. If the verifier rejects it, the verdict becomes `broken`.
void certify_verdict(checkers::HistoryChecker& history_checker, const checkers::Report& report,
                     CheckResult& outcome) {
  const checkers::Certification proof = certify(history_checker, report);
  outcome.certificate = certificate_text(proof);
  if (proof.verification.outcome != checkers::Verification::Outcome::refused) return;
  set_verdict(outcome, RunVerdict::broken, "", outcome.name + ": " + outcome.certificate);
}

// Returns true for an anomaly that a later read might have resolved.
bool is_missing_update(const std::string& code) {
  constexpr std::array<std::string_view, 8> kCodes = {
      checkers::kSetLostElement,       checkers::kQueueLostElement, checkers::kDiverged,
      checkers::kCounterTooLow,        checkers::kCounterNoSum,     checkers::kAllUpdatesLost,
      checkers::kOverwrittenValueWins, checkers::kKafkaUnseen};
  return std::ranges::contains(kCodes, code);
}

// Returns true if the history is invalid only because of missing updates.
bool finds_only_missing_updates(const checkers::Report& report) {
  if (report.verdict != checkers::Verdict::invalid) return false;
  return std::ranges::all_of(report.anomalies, [&](const checkers::AnomalyReport& anomaly) {
    return !anomaly.is_forbidden || is_missing_update(anomaly.code);
  });
}

// Returns true if the run ended before it could read the final state. With `final_reads: none`, the
// scenario chooses its last reads itself.
bool lacks_final_state(const Scenario& scenario, const RunResult& result) {
  if (scenario.workload.final_reads == FinalReads::none) return result.failure.has_value();
  return !result.clients.recovery.has_final_reads || !result.protocol.had_time_to_converge;
}

// Returns an inconclusive result that says why the final state is unknown.
CheckResult unknown_final_state(const Check& check, const Scenario& scenario,
                                const RunResult& result) {
  std::string reason = result.clients.recovery.has_final_reads
                           ? "the cluster had no time to converge"
                           : "the final reads did not succeed";
  reason +=
      " within time.recover (" + sim::duration_text(longest_recovery(scenario)) + "); increase it";
  const RecoveryService& service = result.clients.recovery;
  if (!service.has_final_reads && !service.last_error.empty())
    reason += " unless the last error is permanent: " + service.last_error;
  return check_result(
      check, RunVerdict::inconclusive, kNoFinalStateCode,
      "the final state is unknown: " + (result.failure ? "the run was cut short" : reason));
}

// Returns the result of a check that needs the end of the run, for a run that was ended early.
CheckResult not_checked(const Check& check, const std::string& name) {
  CheckResult outcome = check_result(check, RunVerdict::inconclusive, kEndedEarlyCode,
                                     "not checked, because the run was ended early");
  outcome.name = name;
  return outcome;
}

// Returns an inconclusive result if `report` depends on a final state that the run did not read.
std::optional<CheckResult> without_final_state(const Check& check, const checkers::Report& report,
                                               const Scenario& scenario, RunResult& result) {
  if (!result.ended_by.empty() && needs_end_of_run(check, report))
    return not_checked(check, check.name);
  if (!relies_on_final_reads(check) || !lacks_final_state(scenario, result)) return std::nullopt;
  const CheckResult unknown = unknown_final_state(check, scenario, result);
  if (finds_only_missing_updates(report)) return unknown;
  const bool is_valid_so_far = report.verdict == checkers::Verdict::valid && !result.failure;
  if (!is_valid_so_far || result.clients.recovery.has_final_reads) return std::nullopt;
  if (result.clients.recovery.final_readers > 0) return unknown;
  // There was no recovery phase. The checker has ruled out the anomalies that need none, such as
  // the one that a regression guards against, but the run cannot pass.
  if (!scenario.guards) add_inconclusive_reason(unknown.code, unknown.title, result);
  return std::nullopt;
}

// Returns the number of keys that the checker looked at. A checker of transactions or logs reports
// on the whole history as one object, so its keys are counted in the history.
std::size_t checked_key_count(const checkers::History& history, const checkers::Report& report) {
  if (report.keys.size() != 1 || history.operations().empty()) return report.keys.size();
  std::set<checkers::Value> keys;
  for (const checkers::Operation& operation : history.operations()) {
    if (operation.function != checkers::Function::txn) {
      keys.insert(history.key_value(operation.key));
    } else if (operation.input.is_list()) {
      for (const checkers::Value part : history.values().elements_of(operation.input)) {
        keys.insert(history.values().elements_of(part)[1]);  // [function key value]
      }
    }
  }
  return keys.size();
}

// Returns the reason for the checker's verdict, which may be empty.
std::string title_of(const checkers::Report& report) {
  if (!report.refusal.empty()) return report.refusal;
  if (!report.exhausted) return report.title;
  return "the budget of " + std::to_string(report.exhausted->limit) + ' ' +
         report.exhausted->budget + " ran out";
}

// Checks a linearizable history again with its refused cas operations (see refused_cas.hpp), and
// replaces `report` unless the search budget runs out. Returns true if it did.
bool check_refusals(checkers::HistoryChecker& history_checker, const checkers::CheckerSpec& checker,
                    checkers::Report& report, RunResult& result) {
  checkers::Report stricter = history_checker.check(checker);
  if (stricter.exhausted) {
    result.warnings.push_back({std::string(kUncheckedRefusalsCode),
                               "refused cas operations were not checked: " + title_of(stricter)});
    return false;
  }
  if (stricter.verdict == checkers::Verdict::invalid) explain_wrong_refusal(stricter);
  report = std::move(stricter);
  return true;
}

// Explains an inconclusive verdict that has no reason yet, and adds the checker's warnings.
void note_weak_evidence(const checkers::Report& report, CheckResult& outcome, RunResult& result) {
  const bool lacks_reason = outcome.verdict == RunVerdict::inconclusive && outcome.title.empty();
  // If no operation succeeded, require_evidence() reports that once for the whole run.
  if (result.clients.operations_ok == 0) {
    if (lacks_reason) outcome.verdict = RunVerdict::pass;
    return;
  }
  if (lacks_reason) {
    outcome.title = report.warnings.empty() ? "the history gives too little evidence"
                                            : report.warnings.front().text;
    if (outcome.code.empty()) outcome.code = checkers::kTooLittleEvidence;
  }
  for (const checkers::Warning& warning : report.warnings) {
    result.warnings.push_back({warning.code, warning.text});
  }
}

CheckResult run_checker(const Check& check, const Scenario& scenario, RunResult& result) {
  const checkers::CheckerSpec* checker = checkers::find_checker(check.name);
  sim::require(checker != nullptr, "a scenario's checkers must be registered");
  checkers::HistoryChecker history_checker(result.history,
                                           check_options_of(check, scenario.workload));
  checkers::Report report = result.clients.streamed_report ? *result.clients.streamed_report
                                                           : history_checker.check(*checker);
  // The refusals may be the only observations, without which the verdict is unknown.
  const bool is_unrefuted = !result.clients.streamed_report &&
                            report.verdict != checkers::Verdict::invalid && !report.exhausted;
  const auto refusals =
      is_unrefuted ? with_refusals_as_evidence(scenario, check, result.history) : std::nullopt;
  std::optional<checkers::HistoryChecker> refusal_checker;
  if (refusals) {
    refusal_checker.emplace(refusals->history, refusals->options);
    if (!check_refusals(*refusal_checker, *checker, report, result)) refusal_checker.reset();
  }
  if (auto unknown = without_final_state(check, report, scenario, result)) return *unknown;
  CheckResult outcome =
      check_result(check, run_verdict(report.verdict), report.code, title_of(report));
  outcome.evidence = result.clients.operations_ok;
  outcome.summary = counted(checked_key_count(result.history, report), "key");
  note_weak_evidence(report, outcome, result);
  if (check.get_if<HistoryCheck>()->verify) {
    certify_verdict(refusal_checker ? *refusal_checker : history_checker, report, outcome);
  }
  outcome.report = std::move(report);
  return outcome;
}

// Checks a variation of the history as run_checker() checks the history itself.
checkers::Report recheck(const Scenario& scenario, const Check& check,
                         const checkers::History& history) {
  const checkers::CheckerSpec& checker = *checkers::find_checker(check.name);
  checkers::Report report =
      checkers::HistoryChecker(history, check_options_of(check, scenario.workload)).check(checker);
  if (report.verdict == checkers::Verdict::invalid || report.exhausted) return report;
  const auto refusals = with_refusals_as_evidence(scenario, check, history);
  if (!refusals) return report;
  report = checkers::HistoryChecker(refusals->history, refusals->options).check(checker);
  if (report.verdict == checkers::Verdict::invalid) explain_wrong_refusal(report);
  return report;
}

// Adds the result of a checker, or one for each kind of anomaly that it has found.
void check_history(const Check& check, const Scenario& scenario, RunResult& result) {
  CheckResult outcome = run_checker(check, scenario, result);
  if (outcome.verdict != RunVerdict::violation) return result.checks.push_back(std::move(outcome));
  const bool is_unfinished = relies_on_final_reads(check) &&
                             (!result.ended_by.empty() || lacks_final_state(scenario, result));
  // A violated rule of the protocol has many consequences, which are not worth a search.
  const auto is_new_rule = [&](const Violation& each) {
    return !each.key.site.empty() && !is_known(scenario.known_failures, each.key);
  };
  const bool has_cause =
      !scenario.focus && !scenario.traits().runs_processes && outcome.report->anomalies.empty() &&
      std::ranges::any_of(violated_invariants(scenario, result.protocol.properties), is_new_rule);
  const auto again = [&](const checkers::History& relaxed) {
    return recheck(scenario, check, relaxed);
  };
  const AnomalyList list =
      has_cause ? AnomalyList{{*outcome.report}}
                : list_anomalies(scenario, check, result.history, *outcome.report, again);
  bool are_known = true;
  for (const checkers::Report& report : list.reports) {
    outcome.report = report;
    set_verdict(outcome, RunVerdict::violation, report.code, title_of(report));
    if (!is_unfinished || !is_missing_update(report.code)) result.checks.push_back(outcome);
    are_known = are_known && is_known(scenario.known_failures, outcome.key());
    outcome.certificate.clear();  // It proves the first anomaly.
  }
  if (are_known && (!list.is_complete || result.clients.streamed_report))
    add_inconclusive_reason(kPartlyCheckedCode, kPartlyCheckedText, result);
}

CheckResult check_property(const Check& check, const protocols::Property& property,
                           bool ended_early) {
  if (ended_early && property.kind == protocols::PropertyKind::eventually &&
      !property.is_violated()) {
    return not_checked(check, property.name);
  }
  CheckResult outcome = check_result(check);
  outcome.name = property.name;
  outcome.property = property;
  outcome.evidence = property.checks;
  if (property.kind == protocols::PropertyKind::sometimes) {
    // The scenario names this `sometimes` property explicitly, so a run in which it never held is
    // vacuous and counts as inconclusive.
    if (property.checks == 0) {
      set_verdict(outcome, RunVerdict::inconclusive, kNotEvaluatedCode,
                  property.name + " never came true in this run");
    }
    outcome.summary = "came true " + std::to_string(property.checks) + " times";
  } else if (property.is_violated()) {
    set_verdict(outcome, RunVerdict::violation, kPropertyCode,
                property.name + ": " + property.first_violation().description);
  } else if (property.pending) {
    set_verdict(
        outcome, RunVerdict::inconclusive, kUndecidedCode,
        "it was still false when the run ended: " + *property.pending + kLongerRecoveryAdvice);
  } else {
    outcome.summary = "checked " + std::to_string(property.checks) + " times";
  }
  return outcome;
}

// Adds a result for each property that `check` selects, or one for each key of its violations.
void check_properties(const Check& check, bool ended_early, RunResult& result) {
  for (const protocols::Property& property : result.protocol.properties) {
    if (!selects_property(check, property)) continue;
    if (!property.is_violated()) {
      result.checks.push_back(check_property(check, property, ended_early));
      continue;
    }
    protocols::Property single = property;
    for (const protocols::PropertyViolation& violation : property.first_violations) {
      single.first_violations = {violation};
      result.checks.push_back(check_property(check, single, ended_early));
    }
  }
}

CheckResult check_limit(const Scenario& scenario, const Check& check, const RunResult& result) {
  if (!result.ended_by.empty() || result.failure) return not_checked(check, check.name);
  if (check.is<ProgressCheck>()) return check_progress(scenario, check, result);
  CheckResult outcome = (check.is<CostCheck>() ? check_cost : check_load)(scenario, check, result);
  // These checks are inconclusive if they have no sample.
  if (outcome.verdict != RunVerdict::inconclusive)
    outcome.evidence = result.clients.request_log.requests.size();
  return outcome;
}

// Records that the run discarded its history or was ended early.
void note_long_run(RunResult& result) {
  if (result.clients.streamed_report) {
    result.warnings.push_back(
        {std::string(kNoHistoryCode),
         "the history of " + counted(result.clients.operations, "operation") +
             " was checked during the run and not kept; `sim export` regenerates it"});
  }
  if (!result.ended_by.empty()) {
    result.warnings.push_back(
        {std::string(kEndedEarlyCode),
         "the run was ended early after the violation of " + result.ended_by +
             "; liveness, availability and the final state were not checked"});
  }
}

}  // namespace

bool needs_end_of_run(const Check& check, const checkers::Report& report) {
  return relies_on_final_reads(check) &&
         (report.verdict != checkers::Verdict::invalid || finds_only_missing_updates(report));
}

bool may_converge_later(const Scenario& scenario, const checkers::HistoryBuilder& builder) {
  if (std::ranges::none_of(scenario.checks, &relies_on_final_reads)) return false;
  const checkers::History history = builder.snapshot();
  return std::ranges::any_of(scenario.checks, [&](const Check& check) {
    if (!relies_on_final_reads(check)) return false;
    const checkers::Report report = recheck(scenario, check, history);
    return (report.verdict == checkers::Verdict::unknown && !report.exhausted) ||
           finds_only_missing_updates(report);
  });
}

void check_run(const Scenario& scenario, RunResult& result) {
  const bool ended_early = !result.ended_by.empty();
  for (const Check& check : scenario.checks) {
    if (check.is<HistoryCheck>()) {
      check_history(check, scenario, result);
    } else if (check.is<AllPropertiesCheck>() || check.is<PropertyCheck>()) {
      check_properties(check, ended_early, result);
    } else if (check.is<AvailabilityCheck>()) {
      result.checks.push_back(ended_early ? not_checked(check, "available")
                                          : check_availability(scenario, check, result));
    } else if (!check.is<CostReport>()) {
      result.checks.push_back(check_limit(scenario, check, result));
    } else if (!result.failure) {
      result.protocol.diagnostics.push_back(cost_report(scenario, result));
    }
  }
  mark_known_failures(scenario, result);
  require_evidence(scenario, result);
  explain_load(scenario, result);
  note_long_run(result);
  settle_verdict(scenario, result);
}

void classify_histories(const Scenario& scenario, RunResult& result) {
  if (result.clients.streamed_report)
    return;  // a part of a history says nothing about other models
  for (CheckResult& check : result.checks) {
    if (!check.report) continue;
    const bool is_requested = check.check.get_if<HistoryCheck>()->classify;
    if (check.verdict != RunVerdict::violation && !is_requested) continue;
    const bool is_first =
        &*std::ranges::find(result.checks, check.name, &CheckResult::name) == &check;
    if (!is_first && &check != result.leading_check()) continue;  // another anomaly of one history
    const checkers::ModelBoundsLimits limits =
        is_requested ? checkers::kUnboundedModelLimits : checkers::ModelBoundsLimits();
    const auto evidence = with_refusals_as_evidence(scenario, check.check, result.history);
    checkers::HistoryChecker history_checker(
        evidence ? evidence->history : result.history,
        evidence ? evidence->options : check_options_of(check.check, scenario.workload));
    find_model_bounds(history_checker, limits, *check.report);
  }
}

}  // namespace ordeal::tools
