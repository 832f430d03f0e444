#include "checkers/options/observations.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "checkers/core/codes.hpp"
#include "checkers/history/describe.hpp"
#include "checkers/options/empty_queue.hpp"

namespace ordeal::checkers {

void Observations::add_invocation(const Operation& operation) {
  if (!has_data_) updates_ += is_update(operation);
  if (operation.is_final) final_reads_.try_emplace(operation.key, false);
}

void Observations::add_completion(const Operation& operation) {
  const bool is_observation = observes(operation);
  succeeded_ += operation.is_ok();
  observed_ += is_observation;
  if (!has_data_) failed_updates_ += operation.is_fail() && is_update(operation) && !is_observation;
  if (!has_data_) has_data_ = operation.is_ok() && (!is_model_known_ || shows_data(operation));
  if (operation.is_final) final_reads_[operation.key] |= is_observation;
}

bool Observations::is_write(Value micro_operation) const {
  if (!micro_operation.is_list()) return false;
  const auto items = values_.elements_of(micro_operation);
  const std::string_view name =
      !items.empty() && items[0].is_string() ? values_.text_of(items[0]) : "";
  return name == "w" || name == "write" || name == "append";
}

bool Observations::is_update(const Operation& operation) const {
  using enum Function;
  if (operation.function == txn) {
    return operation.input.is_list() &&
           std::ranges::any_of(values_.elements_of(operation.input),
                               [&](Value part) { return is_write(part); });
  }
  constexpr std::array kUpdates = {write, cas,       append,    add,      enqueue,
                                   push,  increment, decrement, fetch_add};
  return std::ranges::count(kUpdates, operation.function) != 0;
}

// REQUIRES: `operation` succeeded.
bool Observations::shows_data(const Operation& operation) const {
  const auto is_data = [&](Value value) {
    if (value.is_list()) return !values_.elements_of(value).empty();
    if (value.is_string()) return !values_.text_of(value).empty();
    return !value.is_nil() && value != Value::integer(0);
  };
  switch (operation.function) {
    case Function::read:
      return is_data(operation.output) && operation.output != semantics_.initial_of(operation.key);
    case Function::dequeue:
    case Function::pop:
      return is_data(operation.output);
    case Function::txn:
      return !operation.output.is_list() ||
             std::ranges::any_of(values_.elements_of(operation.output), [&](Value part) {
               return !part.is_list() || is_write(part) || values_.elements_of(part).empty() ||
                      is_data(values_.elements_of(part).back());
             });
    default:
      return true;
  }
}

bool Observations::observes(const Operation& operation) const {
  if (operation.function == Function::cas && operation.is_fail()) {
    return semantics_.failed_cas == FailedCas::value_differed &&
           semantics_.fail == FailMeaning::never_happened;
  }
  if (!operation.is_ok() || !is_model_known_) return operation.is_ok();
  switch (operation.function) {
    case Function::read:
      return !operation.output.is_nil() || semantics_.nil_read == NilRead::value_was_nil;
    case Function::txn:
      return operation.output.is_list() &&
             !std::ranges::all_of(values_.elements_of(operation.output),
                                  [&](Value part) { return is_write(part); });
    case Function::add:
    case Function::remove:
    case Function::increment:
    case Function::decrement:
    case Function::fetch_add:
      return !operation.output.is_nil();
    case Function::write:
    case Function::append:
    case Function::enqueue:
    case Function::push:
    case Function::release:
      return false;
    default:
      return true;
  }
}

void Observations::withdraw_unsupported_verdict(Report& report) const {
  if (report.verdict != Verdict::valid) return;
  const auto unread = std::ranges::count_if(final_reads_, [](auto key) { return !key.second; });
  // Shorter histories are examples, such as a failed write that must not be read.
  constexpr std::uint64_t kUpdatesMin = 10, kFailedUpdatesMin = 3;
  const bool has_stayed_empty =
      !has_data_ && (updates_ >= kUpdatesMin || failed_updates_ >= kFailedUpdatesMin);
  if (succeeded_ > 0 && unread == 0 && !is_empty() && !has_stayed_empty) return;
  std::string reason, details = "there is nothing to check";
  if (succeeded_ > 0 && is_empty()) {
    reason = count_text(succeeded_, "operation") +
             " succeeded, but none observed the state, as a read does";
  } else if (succeeded_ > 0 && has_stayed_empty) {
    reason = "none of " + count_text(updates_, "update") + " succeeded or was read";
  } else if (succeeded_ > 0) {
    reason = "the final state is unknown";
    details = "no final read succeeded for " + std::to_string(unread) + " of " +
              count_text(final_reads_.size(), "key");
  }
  // If nothing succeeded, count_evidence() has given the reason.
  if (!reason.empty())
    report.warnings.insert(report.warnings.begin(),
                           Warning::of(kTooLittleEvidence, reason, details));
  make_unknown(report);
}

void make_unknown(Report& report) {
  report.verdict = Verdict::unknown;
  for (KeyReport& key : report.keys) key.verdict = Verdict::unknown;
  report.models_satisfied.clear();
}

Observations observations_of(const History& history, const Semantics& semantics,
                             bool is_model_known) {
  Observations observations(history.values(), semantics, is_model_known);
  for (const Operation& operation : history.operations()) {
    // The dequeue that ends a drain is not a final read that failed.
    if (found_queue_empty(history, operation)) continue;
    observations.add_invocation(operation);
    observations.add_completion(operation);
  }
  return observations;
}

}  // namespace ordeal::checkers
