#include "tools/commands/record/known_anomalies.hpp"

#include "tools/core/report/run_report.hpp"
#include "tools/core/run/verdict.hpp"

namespace ordeal::tools {

checkers::Report KnownAnomalies::set_aside(const std::string& check, const AnomalyList& anomalies) {
  std::set<std::string> kinds;
  for (const sim::PlannedFault& planned : scenario_.faults) kinds.insert(planned.fault->kind());
  for (const sim::RandomFaults& random : scenario_.random_faults)
    kinds.insert(random.kinds.begin(), random.kinds.end());
  std::optional<checkers::Report> first_new;
  for (const checkers::Report& report : anomalies.reports) {
    const FailureKey key{report.code, check};
    const auto entries = matching_known_failures(scenario_, key, kinds);
    matched_.insert(entries.begin(), entries.end());
    if (!entries.empty()) occurred_.push_back(known_failure_text(scenario_, key, report.title));
    if (entries.empty() && !first_new) first_new = report;
  }
  if (first_new) {  // Only the new anomalies decide whether the verdict needs the final reads.
    std::erase_if(first_new->anomalies, [&](const checkers::AnomalyReport& anomaly) {
      return !matching_known_failures(scenario_, {anomaly.code, check}, kinds).empty();
    });
    return *first_new;
  }
  checkers::Report rest;
  rest.checker = check + " apart from known failures";
  if (anomalies.is_complete) return rest;
  rest.verdict = checkers::Verdict::unknown;
  rest.refusal = kPartlyCheckedText;
  return rest;
}

std::vector<std::string> KnownAnomalies::warnings() const {
  std::vector<std::string> lines = occurred_;
  for (const KnownFailure& known : scenario_.known_failures) {
    if (!matched_.contains(&known)) lines.push_back(unmatched_text(known, 1));
    if (matched_.contains(&known) && !known.needs.empty()) lines.push_back(unconfirmed_text(known));
  }
  return lines;
}

}  // namespace ordeal::tools
