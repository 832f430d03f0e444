#include "tools/core/run/evidence.hpp"

#include <algorithm>

#include "checkers/core/codes.hpp"
#include "sim/faults/registry.hpp"
#include "tools/core/run/check_availability.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/further_anomalies.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/run/service_monitor.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kSparedNodesCode = "EVD017";
constexpr const char* kOptionalAdvice =
    "; if that is intended, set `evidence: {operations: optional}`";

// Returns true if clients were meant to issue operations and none succeeded. An operation that
// failed exactly as the script specified counts as evidence too.
bool has_nothing_succeeded(const Scenario& scenario, const RunResult& result) {
  const bool has_request_step = std::ranges::any_of(scenario.steps, [](const Step& step) {
    return step.kind == StepKind::perform || step.kind == StepKind::begin;
  });
  const bool expects_requests =
      result.clients.has_requests || has_request_step || !scenario.workload.is_script_only();
  return scenario.clients.count > 0 && expects_requests &&
         result.clients.operations_ok + result.clients.operations_as_scripted == 0;
}

std::string nothing_succeeded_text(std::uint64_t operations) {
  const std::string reason =
      operations == 0   ? "no operation was performed"
      : operations == 1 ? "the only operation did not succeed"
                        : "none of " + std::to_string(operations) + " operations succeeded";
  return reason + ": the run is inconclusive";
}

// With few reads, the transfers may have canceled each other out.
bool has_ignored_updates(const ClientResult& clients) {
  constexpr std::uint64_t kReadsMin = 10;
  return clients.updates.are_invisible && clients.recovery.has_final_reads &&
         clients.operations_ok >= clients.updates.invoked - clients.updates.failed + kReadsMin;
}

// Withdraws the pass of each checker that saw no update. If the scenario allows it, a checker that
// lacks operations is merely not evaluated.
void require_operations(const Scenario& scenario, RunResult& result) {
  const std::optional<std::string> reason = missing_update_reason(scenario, result.clients);
  for (CheckResult& check : result.checks) {
    if (!check.check.is<HistoryCheck>() || !check.report || check.is_known) continue;
    if (reason && check.verdict == RunVerdict::pass)
      set_verdict(check, RunVerdict::inconclusive, kNoUpdateCode, *reason);
    const bool lacks_operations =
        check.code == kNoUpdateCode || check.code == checkers::kTooLittleEvidence;
    if (check.code == kNoUpdateCode && has_ignored_updates(result.clients))
      check.code = kUnconfirmedFailureCode;
    if (!lacks_operations || scenario.evidence.needs_operations) continue;
    set_verdict(check, RunVerdict::pass, "", "");
    check.evidence = 0;
  }
}

// Turns the warnings that leave a check undecided into reasons.
void require_decided_checks(const Scenario& scenario, RunResult& result) {
  const bool needs_commands =
      scenario.evidence.needs_operations && !scenario.workload.is_script_only();
  const auto is_reason = [&](const protocols::Warning& warning) {
    return warning.code == kUnreadyProgramCode || warning.code == kUncheckedRefusalsCode ||
           warning.code == kPartlyCheckedCode ||
           (warning.code == kFailingCommandCode && needs_commands);
  };
  for (const protocols::Warning& warning : result.warnings) {
    if (is_reason(warning)) add_inconclusive_reason(warning.code, warning.text, result);
  }
  std::erase_if(result.warnings, is_reason);
}

// `invariants` selects properties that need not apply to every run, so only a property that the
// scenario names must be evaluated. The steps of a script are checks too.
void require_evaluated_checks(const Scenario& scenario, RunResult& result) {
  for (CheckResult& check : result.checks) {
    if (check.verdict != RunVerdict::pass || check.evidence > 0) continue;
    const bool is_required =
        check.property && check.property->required_in == protocols::RequiredIn::every_run;
    if (check.check.is<AllPropertiesCheck>() && !is_required) continue;
    if (check.check.is<HistoryCheck>() && !scenario.evidence.needs_operations) continue;
    set_verdict(check, RunVerdict::inconclusive, kNotEvaluatedCode,
                check.name == kTwinsAgree
                    ? "the comparison ended early or compared too little; see EVD047"
                    : "nothing in this run could have violated it");
  }
  const auto is_unused = [](const CheckResult& check) {
    return check.verdict == RunVerdict::pass && check.evidence == 0;
  };
  const bool only_measures = has_check<CostReport>(scenario);
  if (scenario.steps.empty() && !only_measures && std::ranges::all_of(result.checks, is_unused)) {
    add_inconclusive_reason(kNotEvaluatedCode,
                            "no check was evaluated; add one under `check` that fits the workload",
                            result);
  }
}

// TwinCheck knows the faults, but not the other conditions that can explain a timeout.
void require_both_responses(const Scenario& scenario, RunResult& result) {
  const auto warning =
      std::ranges::find(result.warnings, kNoResponseCode, &protocols::Warning::code);
  if (warning == result.warnings.end()) return;
  if (scenario.network.loss.is_never() && !draws_thread_pauses(scenario) &&
      scenario.thread_pauses.empty())
    add_inconclusive_reason(kNoResponseCode, warning->text, result);
  result.warnings.erase(warning);
}

// Returns the final outage from the end of the last fault on, if it is too long to be latency or a
// failover.
std::optional<Outage> unexplained_outage(const Scenario& scenario, const RunResult& result) {
  std::optional<Outage> outage = final_outage(result.clients.waits);
  if (!outage) return std::nullopt;
  for (const sim::FaultRecord& fault : result.faults) {
    if (fault.affected_any_node)
      outage->began = std::max(outage->began, fault.ended.value_or(outage->ended));
  }
  const sim::Duration usual = std::chrono::seconds(result.faults.empty() ? 1 : 5);
  return outage->length() > std::max(2 * scenario.clients.timeout, usual) ? outage : std::nullopt;
}

// A correct system may stay down after damage to a disk, or a permanent clock fault.
bool may_stop_service(const sim::FaultRecord& fault, bool excuses_damage) {
  const sim::FaultSpec* spec = sim::find_fault(fault.kind);
  if (spec == nullptr) return fault.has_acted;
  const bool damages_disk =
      spec->facility == sim::Facility::disk && spec->gray_failure != sim::GrayFailure::degradation;
  return fault.has_acted && ((damages_disk && excuses_damage) ||
                             (spec->facility == sim::Facility::clock && !fault.ended));
}

// Reports a service that has had enough time to recover.
void report_stopped_service(const Scenario& scenario, std::string title, RunResult& result) {
  if (may_stay_down(scenario, result))
    return add_inconclusive_reason(kNoFinalStateCode, std::move(title), result);
  add_inconclusive_reason(hang_code(scenario, result), std::move(title), result);
}

// Turns the warnings with which a backend reports a suspected failure into reasons.
void report_suspicions(const Scenario& scenario, RunResult& result) {
  for (const protocols::Warning& warning : result.warnings) {
    if (warning.code == kNoRecoveryCode) report_stopped_service(scenario, warning.text, result);
    if (warning.code == kUnconfirmedFailureCode)
      add_inconclusive_reason(warning.code, warning.text, result);
  }
  std::erase_if(result.warnings, [](const auto& each) { return is_suspected_failure(each.code); });
}

void require_final_reads(const Scenario& scenario, RunResult& result) {
  const RecoveryService& service = result.clients.recovery;
  if (!service.are_final_reads_stalled() || has_check<ProgressCheck>(scenario) ||
      service.missing_service)
    return;
  const sim::Duration waited =
      service.probes_began.value_or(sim::Time{result.simulated}) - service.waiting_since;
  const std::string title =
      "the final reads did not succeed in " + sim::seconds_text(waited) +
      last_error_text(service.last_error) +
      ", so the cluster may never have recovered; raise time.recover, or check `progress`";
  if (waited >= kProgressTimeout && !service.probes_began && needs_final_service(scenario))
    return report_stopped_service(scenario, title, result);
  if (!std::ranges::contains(result.checks, kNoFinalStateCode, &CheckResult::code))
    add_inconclusive_reason(kNoFinalStateCode, title, result);
}

// Without a recovery phase, there are no probes, and only the end of the workload shows a hang.
void require_final_service(const Scenario& scenario, RunResult& result) {
  const RecoveryService& service = result.clients.recovery;
  const bool may_probe = needs_final_service(scenario) && scenario.recovery_time > sim::Duration{};
  if (!may_probe && !scenario.guards && scenario.clients.count > 0 &&
      scenario.evidence.clients != RequiredEvidence::Clients::automatic) {
    result.warnings.push_back({kUnusedSetupCode,
                               "evidence.clients has no effect: it needs a workload and a recovery "
                               "phase, without `final_reads: none` and `operations: optional`"});
  }
  if (const auto reason = missing_service_reason(result.clients))
    return report_stopped_service(scenario, *reason, result);
  const bool is_plain = scenario.steps.empty() && scenario.network.loss.is_never() &&
                        !measures_load(scenario) && !scenario.server_traits().has_twin &&
                        !has_check<AvailabilityCheck>(scenario) &&
                        !has_check<ProgressCheck>(scenario);
  const bool is_untested =
      !service.probes_began && service.served == 0 && service.final_readers == 0;
  if (!is_plain || !is_untested || !needs_final_service(scenario)) return;
  const std::optional<Outage> outage = unexplained_outage(scenario, result);
  if (!outage) return;
  const std::string reason = "no request was served after " +
                             sim::seconds_text(outage->began.time_since_epoch()) +
                             ", although no fault was active" + kOptionalAdvice;
  if (result.faults.empty()) return add_inconclusive_reason(kNoResponseCode, reason, result);
  add_inconclusive_reason(kNoFinalStateCode, reason, result);
}

// The loss of messages may end with the final reads, which alone say nothing about a lossy network.
void require_service_under_loss(const Scenario& scenario, RunResult& result) {
  if (!result.clients.recovery.has_loss_ended_unserved || scenario.workload.is_script_only())
    return;
  add_inconclusive_reason(kNoEvidenceCode,
                          "no operation succeeded while messages were lost; lower network.loss",
                          result);
}

// Returns true if `generator` never chooses one of `count` nodes of a kind, because a minority of
// them is none. If no kind has three nodes, it injects no outage at all, which is reported as such.
bool spares(const sim::RandomFaults& generator, std::size_t count) {
  return generator.minority_down && generator.among.empty() && !generator.repeated &&
         generator.unit == sim::RandomFaults::Unit::node && count < 3;
}

bool was_any_affected(const std::vector<sim::NodeId>& nodes, const RunResult& result) {
  return std::ranges::any_of(result.faults, [&](const sim::FaultRecord& fault) {
    return fault.has_acted &&
           (fault.victims.nodes.empty() ||
            std::ranges::find_first_of(fault.victims.nodes, nodes) != fault.victims.nodes.end());
  });
}

// Reports the kinds of machine that random faults cannot reach. It matters most for the main kind,
// which is the first.
void report_spared_nodes(const Scenario& scenario, RunResult& result) {
  std::vector<NodesNeeded> kinds = result.cluster.nodes_needed;
  std::erase_if(kinds, [&](const NodesNeeded& kind) {
    return !std::ranges::contains(scenario.groups, kind.kind, &ProtocolGroup::kind);
  });
  if (scenario.random_faults.empty()) return;
  if (std::ranges::none_of(kinds, [](auto& kind) { return kind.nodes.size() >= 3; })) return;
  const auto explanation = [](const std::vector<std::string>& names) {
    return "random faults cannot reach the " + enumerated(names) +
           " nodes: with one or two of a kind, `max_down: minority` (the default) allows none to "
           "be down; set `max_down: all`, or name them in `among`";
  };
  std::vector<std::string> spared;
  for (const NodesNeeded& kind : kinds) {
    const auto is_spared = [&](const auto& generator) {
      return spares(generator, kind.nodes.size());
    };
    if (!std::ranges::all_of(scenario.random_faults, is_spared)) continue;
    if (kind.kind == result.cluster.nodes_needed.front().kind &&
        !was_any_affected(kind.nodes, result))
      return add_inconclusive_reason(kNoFaultCode, explanation({kind.kind}), result);
    spared.push_back(kind.kind);
  }
  if (!spared.empty()) result.warnings.push_back({kSparedNodesCode, explanation(spared)});
}

void require_fault_effect(const Scenario& scenario, RunResult& result) {
  const auto is_requested = [](FaultOutcome outcome) { return outcome != FaultOutcome::disabled; };
  const std::vector<FaultEffect>& effects = result.fault_effects;
  if (std::ranges::none_of(effects, is_requested, &FaultEffect::outcome)) return;
  const FaultOutcome best = std::ranges::max_element(effects, {}, &FaultEffect::outcome)->outcome;
  const auto reason = missing_fault_reason(scenario, best >= FaultOutcome::no_sync,
                                           best == FaultOutcome::took_effect);
  if (reason) return add_inconclusive_reason(kNoFaultCode, *reason, result);
  if (scenario.evidence.faults != RequiredEvidence::Faults::optional)
    report_spared_nodes(scenario, result);
}

}  // namespace

CheckResult check_result(const Check& check, RunVerdict verdict, std::string_view code,
                         std::string title) {
  CheckResult result;
  result.check = check;
  result.name = check.name;
  set_verdict(result, verdict, code, std::move(title));
  return result;
}

void set_verdict(CheckResult& result, RunVerdict verdict, std::string_view code,
                 std::string title) {
  result.verdict = verdict;
  result.code = code;
  result.title = std::move(title);
}

void add_inconclusive_reason(const std::string& code, std::string title, RunResult& result) {
  CheckResult& reason = result.checks.emplace_back();
  reason.name = "evidence";
  reason.is_about_run = true;
  set_verdict(reason, RunVerdict::inconclusive, code, std::move(title));
  result.verdict = std::max(result.verdict, reason.verdict);
}

// A script may test that an update fails. That of a regression has shown that it can fail.
std::optional<std::string> missing_update_reason(const Scenario& scenario,
                                                 const ClientResult& clients) {
  const std::uint64_t invoked = clients.updates.invoked;
  const bool is_scripted = scenario.workload.is_script_only() && (invoked > 0 || scenario.guards);
  if (clients.updates.are_invisible)
    return "updates were acknowledged, but every read showed the initial state";
  if (clients.updates.has_taken_effect || is_scripted) return std::nullopt;
  if (invoked == 0)
    return "nothing was written, so there is nothing to check; add updates to the workload";
  return "none of " + counted(invoked, "update") +
         " succeeded or was read: there is nothing to check";
}

// The fix of a regression's bug may be to ignore the clock or the file.
std::optional<std::string> missing_fault_reason(const Scenario& scenario, bool was_applied,
                                                bool was_noticed) {
  using Faults = RequiredEvidence::Faults;
  if (was_noticed || scenario.evidence.faults == Faults::optional) return std::nullopt;
  if (!was_applied)
    return "no requested fault took effect, so the run says nothing about fault tolerance";
  if (scenario.evidence.faults == Faults::applied || scenario.guards) return std::nullopt;
  return "no requested fault was noticed; if that is intended, set `evidence: {faults: applied}`";
}

bool needs_final_service(const Scenario& scenario) {
  return scenario.evidence.needs_operations && !scenario.workload.is_script_only() &&
         scenario.workload.final_reads != FinalReads::none;
}

std::optional<std::string> missing_service_reason(const ClientResult& clients) {
  if (!clients.recovery.missing_service) return std::nullopt;
  return *clients.recovery.missing_service + kOptionalAdvice;
}

bool may_stay_down(const Scenario& scenario, const RunResult& result) {
  if (scenario.evidence.clients == RequiredEvidence::Clients::all) return false;
  // A program with a damaged disk may exit, return errors or wait for its peers.
  const bool is_silent = scenario.nodes.size() == 1 && result.have_servers_recovered &&
                         result.clients.recovery.is_silent;
  const auto promises_nothing = [](const NodesNeeded& kind) {
    return kind.count > kind.nodes.size();
  };
  return std::ranges::any_of(result.cluster.nodes_needed, promises_nothing) ||
         was_operated(scenario, result.faults) ||
         std::ranges::any_of(
             result.faults, [&](const auto& fault) { return may_stop_service(fault, !is_silent); });
}

const char* hang_code(const Scenario& scenario, const RunResult& result) {
  return result.faults.empty() && scenario.network.loss.is_never() ? kNoResponseCode
                                                                   : kNoRecoveryCode;
}

bool suggests_bug(std::string_view code) {
  return code == kSpinCode || code == kRunawayCode || is_suspected_failure(code);
}

bool depends_on_seed(const CheckResult& check) {
  return check.code == kNoFaultCode || check.code == kNoUpdateCode ||
         check.code == kUnreadyProgramCode || check.code == kUncheckedRefusalsCode;
}

void require_evidence(const Scenario& scenario, RunResult& result) {
  require_both_responses(scenario, result);
  const bool has_failed =
      result.failure ||
      std::ranges::contains(result.checks, RunVerdict::violation, &CheckResult::verdict);
  if (!has_failed) report_suspicions(scenario, result);
  if (has_nothing_succeeded(scenario, result)) {
    const bool is_hang =
        result.clients.recovery.missing_service && !may_stay_down(scenario, result);
    return add_inconclusive_reason(is_hang ? hang_code(scenario, result) : kNoEvidenceCode,
                                   nothing_succeeded_text(result.clients.operations), result);
  }
  if (has_failed) return;
  require_operations(scenario, result);
  require_evaluated_checks(scenario, result);
  require_final_reads(scenario, result);
  require_final_service(scenario, result);
  require_service_under_loss(scenario, result);
  require_fault_effect(scenario, result);
  require_decided_checks(scenario, result);
}

}  // namespace ordeal::tools
