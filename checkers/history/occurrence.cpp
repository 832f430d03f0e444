#include "checkers/history/occurrence.hpp"

#include <algorithm>

#include "checkers/core/codes.hpp"
#include "checkers/history/describe.hpp"

namespace ordeal::checkers {

void report_occurrence(const History& history, const Occurrence& occurrence, Report& report) {
  report.verdict = Verdict::invalid;
  report.code = occurrence.code;
  report.title = title_of(occurrence.code);
  report.culprit = occurrence.operations.front();
  report.key = occurrence.key.value_or(history.key_text(history.operation(*report.culprit).key));
  report.witness = ascending(occurrence.operations);
  report.reasons = occurrence.reasons;
  report.named = occurrence.named;
  report.steps = occurrence.steps;
}

std::vector<OperationId> ascending(std::vector<OperationId> ids) {
  std::sort(ids.begin(), ids.end());
  ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
  return ids;
}

std::string opening_text(const History& history, const Operation& operation) {
  std::string text = subject_text(history, operation);
  if (operation.function == Function::read) text.front() = 'T';
  return text;
}

}  // namespace ordeal::checkers
