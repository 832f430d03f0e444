#include "tools/core/run/further_anomalies.hpp"

#include <set>

#include "checkers/registry/history_checker.hpp"
#include "checkers/registry/registry.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/scenario/sample.hpp"

namespace ordeal::tools {

CheckResult with_anomaly(CheckResult outcome, const checkers::AnomalyReport& anomaly) {
  checkers::Report& report = *outcome.report;
  if (report.code == anomaly.code) return outcome;
  outcome.code = report.code = anomaly.code;
  outcome.title = report.title = anomaly.title;
  outcome.certificate.clear();
  const std::set<checkers::OperationId> members(anomaly.operations.begin(),
                                                anomaly.operations.end());
  report.witness.assign(members.begin(), members.end());
  report.witness_is_minimal = false;
  report.culprit = members.empty() ? std::nullopt
                                   : std::optional(report.named.empty() ? anomaly.operations.front()
                                                                        : report.witness.back());
  if (!report.named.empty()) report.named = anomaly.operations;
  report.reasons = anomaly.reasons;
  report.steps = anomaly.steps;
  report.key.clear();
  report.mentions.clear();
  return outcome;
}

void add_later_anomalies(const Scenario& scenario, RunResult& result) {
  constexpr std::uint64_t kStepsMax = 1'000'000;
  CheckResult last = result.checks.back();
  // The budget counts checked operations. It is larger if the run would otherwise be accepted.
  const bool may_be_accepted = is_known(scenario.known_failures, last.key());
  if (scenario.expect.violation && !may_be_accepted) return;
  std::vector operations(result.history.operations().begin(), result.history.operations().end());
  const std::size_t rounds = (may_be_accepted ? 2'000'000 : 50'000) / operations.size() + 1;
  checkers::CheckOptions options = check_options_of(last.check, scenario.workload);
  options.steps_max = kStepsMax;
  std::set<std::string> codes = {last.code};
  for (std::size_t round = 0; round < rounds && last.report->culprit; ++round) {
    if (scenario.focus && scenario.focus->matches(last.key())) return;
    checkers::Operation& culprit = operations[*last.report->culprit];
    if (!culprit.is_ok()) break;
    const bool is_read = culprit.function == checkers::Function::read;
    culprit.completion = is_read ? checkers::Completion::fail : checkers::Completion::info;
    culprit.output = checkers::Value::nil();
    const checkers::History relaxed = result.history.with_operations(operations);
    last.report =
        checkers::HistoryChecker(relaxed, options).check(*checkers::find_checker(last.name));
    if (last.report->exhausted) break;
    if (last.report->verdict != checkers::Verdict::invalid) return;
    set_verdict(last, RunVerdict::violation, last.report->code, last.report->title);
    last.certificate.clear();
    if (codes.insert(last.code).second) result.checks.push_back(last);
  }
  if (!may_be_accepted) return;
  result.warnings.push_back(
      {"",
       "the history has so many known anomalies that its rest was not checked; shorten time.run"});
}

}  // namespace ordeal::tools
