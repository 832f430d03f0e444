#include "checkers/options/observations.hpp"

#include <algorithm>
#include <string>

#include "checkers/core/codes.hpp"
#include "checkers/history/describe.hpp"
#include "checkers/options/empty_queue.hpp"

namespace ordeal::checkers {

void Observations::add(const Operation& operation) {
  const bool is_observation = observes(operation);
  succeeded_ += operation.is_ok();
  observed_ += is_observation;
  if (operation.is_final) final_reads_[operation.key] |= is_observation;
}

bool Observations::observes(const Operation& operation) const {
  if (operation.function == Function::kCas && operation.is_fail()) {
    return semantics_.failed_cas == FailedCas::kValueDiffered &&
           semantics_.fail == FailMeaning::kNeverHappened;
  }
  if (!operation.is_ok() || !is_model_known_) return operation.is_ok();
  const auto is_write = [&](Value part) {
    const auto words = part.is_list() ? values_.elements_of(part) : std::span<const Value>();
    const std::string_view word =
        !words.empty() && words[0].is_string() ? values_.text_of(words[0]) : "";
    return word == "w" || word == "write" || word == "append";
  };
  switch (operation.function) {
    case Function::kRead:
      return !operation.output.is_nil() || semantics_.nil_read == NilRead::kValueWasNil;
    case Function::kTxn:
      return operation.output.is_list() &&
             !std::ranges::all_of(values_.elements_of(operation.output), is_write);
    case Function::kAdd:
    case Function::kRemove:
    case Function::kIncrement:
    case Function::kDecrement:
    case Function::kFetchAdd:
      return !operation.output.is_nil();
    case Function::kWrite:
    case Function::kAppend:
    case Function::kEnqueue:
    case Function::kPush:
    case Function::kRelease:
      return false;
    default:
      return true;
  }
}

void Observations::withdraw_unsupported_verdict(Report& report) const {
  if (report.verdict != Verdict::kValid) return;
  const auto unread = std::ranges::count_if(final_reads_, [](auto key) { return !key.second; });
  if (succeeded_ > 0 && unread == 0 && !is_empty()) return;
  std::string reason;
  if (succeeded_ > 0 && is_empty()) {
    reason = count_text(succeeded_, "operation") +
             " succeeded, but none observed the state, as a read does: there is nothing to check";
  } else if (succeeded_ > 0) {
    reason = "the final state is unknown: no final read succeeded for " + std::to_string(unread) +
             " of " + count_text(final_reads_.size(), "key");
  }
  // If nothing succeeded, count_evidence() has given the reason.
  if (!reason.empty())
    report.warnings.insert(report.warnings.begin(), {std::string(kTooLittleEvidence), reason});
  report.verdict = Verdict::kUnknown;
  for (KeyReport& key : report.keys) key.verdict = Verdict::kUnknown;
  report.models_satisfied.clear();
}

Observations observations_of(const History& history, const Semantics& semantics,
                             bool is_model_known) {
  Observations observations(history.values(), semantics, is_model_known);
  for (const Operation& operation : history.operations()) {
    // The dequeue that ends a drain is not a final read that failed.
    if (!found_queue_empty(history, operation)) observations.add(operation);
  }
  return observations;
}

}  // namespace ordeal::checkers
