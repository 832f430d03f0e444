#include "tools/commands/record/known_anomalies.hpp"

#include "tools/core/report/run_report.hpp"
#include "tools/core/run/verdict.hpp"

namespace ordeal::tools {

std::vector<checkers::Report> KnownAnomalies::set_aside(const std::string& check,
                                                        const AnomalyList& anomalies) {
  std::set<std::string> kinds;
  for (const sim::PlannedFault& planned : scenario_.faults) kinds.insert(planned.fault->kind());
  for (const sim::RandomFaults& random : scenario_.random_faults) {
    kinds.insert(random.kinds.begin(), random.kinds.end());
    if (random.repeated) kinds.insert(random.repeated->kind());
  }
  std::vector<checkers::Report> reports;
  std::set<std::string> known_codes;
  std::string doubt = anomalies.is_complete ? "" : kPartlyCheckedText;
  for (const checkers::Report& report : anomalies.reports) {
    const FailureKey key{report.code, check};
    keys_.insert(key);
    const auto entries = matching_known_failures(scenario_, key, kinds);
    matched_.insert(entries.begin(), entries.end());
    const auto needs = kinds_to_confirm(scenario_, key, kinds);
    const Recurrence outcome =
        control_ && !needs.empty() ? control_(key, needs) : Recurrence::no_failure;
    if (outcome == Recurrence::undecided) doubt = unconfirmed_text(key, needs);
    if (outcome == Recurrence::same_failure) occurred_.push_back(refuted_text(key, needs));
    if (entries.empty() || outcome == Recurrence::same_failure) {
      // One report lists all of its `anomalies`.
      if (reports.empty() || report.anomalies.empty()) reports.push_back(report);
      continue;
    }
    has_known_ = true;
    known_codes.insert(report.code);
    occurred_.push_back(known_failure_text(scenario_, key, report.title));
  }
  if (!reports.empty()) {
    // Only the new anomalies decide whether the verdict needs the final reads.
    std::erase_if(reports.front().anomalies, [&](const checkers::AnomalyReport& anomaly) {
      return known_codes.contains(anomaly.code);
    });
    return reports;
  }
  checkers::Report rest;
  rest.checker = check + " apart from known failures";
  if (doubt.empty()) return {rest};
  rest.verdict = checkers::Verdict::unknown;
  rest.refusal = doubt;
  return {rest};
}

std::vector<std::string> KnownAnomalies::warnings() const {
  std::vector<std::string> lines = occurred_;
  for (const KnownFailure& known : scenario_.known_failures) {
    if (!matched_.contains(&known)) lines.push_back(unmatched_text(known, 1));
  }
  return lines;
}

}  // namespace ordeal::tools
