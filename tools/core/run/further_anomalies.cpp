#include "tools/core/run/further_anomalies.hpp"

#include <algorithm>
#include <set>

namespace ordeal::tools {
namespace {

// Returns `report` with `anomaly` in the place of the one that the checker has chosen.
checkers::Report with_anomaly(checkers::Report report, const checkers::AnomalyReport& anomaly) {
  report.set_anomaly(anomaly.code);
  const std::set<checkers::OperationId> members(anomaly.operations.begin(),
                                                anomaly.operations.end());
  report.witness.assign(members.begin(), members.end());
  report.witness_is_minimal = false;
  report.culprit.reset();
  if (!members.empty())
    report.culprit = report.named.empty() ? anomaly.operations.front() : report.witness.back();
  if (!report.named.empty()) report.named = anomaly.operations;
  report.reasons = anomaly.reasons;
  report.steps = anomaly.steps;
  report.key.clear();
  report.mentions.clear();
  report.proof.reset();
  return report;
}

// Returns false if `operation` has no result to forget.
bool forget_result(checkers::Operation& operation) {
  if (operation.is_fail() && operation.function == checkers::Function::cas) {
    operation.function = checkers::Function::write;  // A failed write observes nothing.
    operation.expected = checkers::Value::nil();
    return true;
  }
  if (!operation.is_ok()) return false;
  const bool is_read = operation.function == checkers::Function::read;
  operation.completion = is_read ? checkers::Completion::fail : checkers::Completion::info;
  operation.output = checkers::Value::nil();
  return true;
}

}  // namespace

AnomalyList list_anomalies(const Scenario& scenario, const Check& check,
                           const checkers::History& history, const checkers::Report& report,
                           const std::function<checkers::Report(const checkers::History&)>& recheck,
                           std::size_t budget) {
  AnomalyList list{{report}, !report.anomalies.empty()};
  const auto is_new = [&](const std::string& code) {
    return !std::ranges::contains(list.reports, code, &checkers::Report::code);
  };
  for (const checkers::AnomalyReport& anomaly : report.anomalies) {
    if (anomaly.is_forbidden && is_new(anomaly.code))
      list.reports.push_back(with_anomaly(report, anomaly));
  }
  const bool may_be_accepted = is_known(scenario.known_failures, {report.code, check.name});
  const bool seeks_other =
      scenario.focus && !scenario.focus->check.empty() && scenario.focus->check != check.name;
  if (list.is_complete || ((scenario.expect.violation || seeks_other) && !may_be_accepted))
    return list;
  std::vector operations(history.operations().begin(), history.operations().end());
  // The budget is larger if the run would otherwise be accepted.
  std::size_t rounds = (may_be_accepted ? 5'000'000 : budget) / (operations.size() + 1);
  for (checkers::Report last = report; rounds-- > 0 && last.culprit;) {
    if (scenario.focus && scenario.focus->matches({last.code, check.name})) break;
    if (!forget_result(operations[*last.culprit])) break;
    last = recheck(history.with_operations(operations));
    if (last.verdict != checkers::Verdict::invalid) {
      list.is_complete = !last.exhausted && last.refusal.empty();
      break;
    }
    if (is_new(last.code)) list.reports.push_back(last);
  }
  return list;
}

}  // namespace ordeal::tools
