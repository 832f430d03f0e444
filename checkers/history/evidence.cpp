#include "checkers/history/evidence.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "checkers/core/codes.hpp"

namespace ordeal::checkers {

bool has_no_ok_operation(const History& history) {
  return std::ranges::none_of(history.operations(), &Operation::is_ok);
}

void count_evidence(const History& history, Report& report, bool refusals_are_evidence) {
  OutcomeCounts counts;
  for (const Operation& operation : history.operations()) {
    ++counts[operation.function][static_cast<std::size_t>(operation.completion)];
  }
  add_evidence(counts, history, report, refusals_are_evidence);
}

void add_evidence(const OutcomeCounts& counts, const History& history, Report& report,
                  bool refusals_are_evidence) {
  const bool is_empty =
      std::ranges::all_of(counts, [](const auto& entry) { return entry.second[0] == 0; });
  if (is_empty) {
    report.warnings.push_back(
        Warning::of(kTooLittleEvidence, "no operation succeeded", "there is nothing to check"));
  }
  for (const auto& [function, count] : counts) {
    const std::string name(history.function_name(function));
    report.evidence.emplace_back(name + " ok", count[0]);
    report.evidence.emplace_back(name + " fail", count[1]);
    report.evidence.emplace_back(name + " info", count[2]);
    const bool is_informative = refusals_are_evidence && function == Function::cas && count[1] > 0;
    if (count[0] > 0 || is_informative || is_empty) continue;
    report.warnings.push_back({std::string(kTooLittleEvidence),
                               "0 of " + std::to_string(count[1] + count[2]) + ' ' + name +
                                   " succeeded; the history says nothing about " + name});
  }
}

KeyReport whole_history_report(const History& history, const Report& report,
                               std::string_view method) {
  KeyReport full;
  full.verdict = report.verdict;
  full.method = method;
  full.operations = history.operations().size();
  for (const Operation& operation : history.operations()) full.in_doubt += operation.is_info();
  return full;
}

}  // namespace ordeal::checkers
