#include "checkers/history/occurrence.hpp"

#include <algorithm>

#include "checkers/core/codes.hpp"
#include "checkers/history/describe.hpp"

namespace ordeal::checkers {

Sentence& Sentence::operator+=(const Sentence& more) {
  text += more.text;
  mentions.insert(mentions.end(), more.mentions.begin(), more.mentions.end());
  return *this;
}

void add_reason(Report& report, const Sentence& sentence) {
  for (const Mention& each : sentence.mentions)
    report.mentions.push_back({report.reasons.size(), each.id, each.at});
  report.reasons.push_back(sentence.text);
}

void report_occurrence(const History& history, const Occurrence& occurrence, Report& report) {
  report.verdict = Verdict::invalid;
  report.set_anomaly(occurrence.code);
  report.culprit = occurrence.operations.front();
  report.key = occurrence.key.value_or(history.key_text(history.operation(*report.culprit).key));
  report.witness = ascending(occurrence.operations);
  for (const Sentence& reason : occurrence.reasons) add_reason(report, reason);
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
