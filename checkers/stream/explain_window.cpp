#include "checkers/stream/explain_window.hpp"

#include <algorithm>
#include <utility>

#include "checkers/core/codes.hpp"
#include "checkers/history/describe.hpp"
#include "checkers/linearizability/linearizable.hpp"

namespace ordeal::checkers {
namespace {

// Returns true if a member of the witness observes a value that no member writes.
bool depends_on_earlier_values(const StreamViolation& violation, const Register& model) {
  const auto& witness = violation.report.witness;
  return std::ranges::any_of(witness, [&](OperationId observer) {
    const Operation& operation = violation.history.operation(observer);
    if (model.is_evidence(operation)) return true;
    const auto seen = model.observed(operation);
    return seen && std::ranges::none_of(witness, [&](OperationId id) {
             const Operation& writer = violation.history.operation(id);
             return !model.is_read_only(writer) && !writer.is_fail() && writer.input == *seen &&
                    writer.invoke_event < operation.complete_event;
           });
  });
}

// The ordinary explanation takes the start of the window for the start of the history.
void mention_forgotten(std::uint64_t count, const Register& model, StreamViolation& violation) {
  const History& history = violation.history;
  Report& report = violation.report;
  const std::string start = history.value_text(model.initial());
  const std::string earlier =
      "The first " + count_text(count, "operation") +
      " on this key had no anomaly and were discarded. They left the value " + start;
  const OperationId id = report.culprit.value_or(report.witness.back());
  const Operation& culprit = history.operation(id);
  const auto seen = model.observed(culprit);
  const bool has_no_source = seen && *seen != model.initial() &&
                             std::ranges::none_of(history.operations(), [&](const Operation& each) {
                               return !model.is_read_only(each) && each.input == *seen;
                             });
  if (!has_no_source) {
    report.reasons.insert(report.reasons.begin(), earlier + ", which counts as the initial value.");
    for (Mention& mention : report.mentions) ++mention.reason;
    return;
  }
  const std::string value = history.value_text(*seen);
  if (report.code == kUnwrittenValue) {  // it may be a stale read instead
    report.set_anomaly(kNotLinearizable);
  }
  report.reasons = {earlier + '.', "No later operation wrote " + value + '.',
                    "So " + value + " had been overwritten or was never written, yet " +
                        subject_text(history, culprit) + " found it (" +
                        completed_text(history, culprit) + ")."};
  report.mentions = {{2, id, Mention::At::completion}};
}

}  // namespace

StreamViolation explain_window(const History& names, CheckOptions options, KeyId key,
                               const RegisterWindow& window, const DiscardedOperations& discarded,
                               EventNumber event) {
  const std::vector<DiscardedOperations::Entry> recent = discarded.of_key(key);
  const std::uint64_t forgotten = window.discarded_count() - recent.size();
  const auto switches = switches_of(options.semantics, names);
  std::vector<Operation> operations = window.retained();
  for (const DiscardedOperations::Entry& entry : recent) operations.push_back(entry.operation);
  rewind_to(event, operations);
  options.semantics.initial = recent.empty() ? window.start() : recent.front().start;
  options.semantics.initial_of_keys = nullptr;
  options.keep_order = false;
  StreamViolation violation{event, names.with_operations(std::move(operations)), {}};
  violation.report = check_linearizable(violation.history, options);
  violation.report.switches = switches;
  violation.report.evidence.clear();  // these would describe only the window
  violation.report.warnings.clear();
  const Register model{options.semantics};
  if (violation.report.verdict == Verdict::invalid && forgotten > 0 &&
      depends_on_earlier_values(violation, model)) {
    mention_forgotten(forgotten, model, violation);
  }
  return violation;
}

}  // namespace ordeal::checkers
