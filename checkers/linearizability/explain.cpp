#include "checkers/linearizability/explain.hpp"

#include <algorithm>
#include <string>

#include "checkers/core/codes.hpp"
#include "checkers/history/describe.hpp"
#include "checkers/history/occurrence.hpp"

namespace ordeal::checkers {
namespace {

using At = Mention::At;
using Naming = ObjectExplanation::Naming;

std::string name_of(const History& history, const Operation& operation, Naming naming) {
  if (naming == Naming::full) return subject_text(history, operation);
  const std::string process = history.process_text(operation.process);
  if (naming == Naming::transaction) {
    return process + ": (" + transaction_text(history, operation) + ')';
  }
  if (operation.function != Function::read) return operation_text(history, operation);
  return naming == Naming::one_read ? "the read" : "the read by " + process;
}

// Returns the quoted text starting at character `from`, eliding the middle if it is long.
std::string quoted_from(const History& history, Value value, std::int64_t from) {
  constexpr std::size_t kWholeMax = 80;
  constexpr std::size_t kEnd = 32;
  std::string text = value.is_nil() ? "" : history.values().plain(value);
  text.erase(0, static_cast<std::size_t>(from));
  if (text.size() > kWholeMax) text.replace(kEnd, text.size() - 2 * kEnd, " ... ");
  return '"' + text + '"';
}

// Expands one placeholder, given as "0" or "0:how".
Sentence filled(const History& history, const ObjectReason& reason, std::string_view gap,
                Naming naming) {
  const ObjectReason::Argument& argument =
      reason.arguments.at(static_cast<std::size_t>(gap[0] - '0'));
  const std::string_view how = gap.substr(std::min<std::size_t>(gap.size(), 2));
  if (argument.phrase != nullptr) return argument.phrase;
  if (how == "key") return history.values().plain(argument.value);
  if (how.starts_with('#')) {
    return count_text(static_cast<std::uint64_t>(argument.value.as_integer()),
                      std::string(how.substr(1)));
  }
  if (argument.id == kNoOperationId) return history.value_text(argument.value);
  const Operation& operation = history.operation(argument.id);
  if (how == "began") return {invoked_text(history, operation), argument.id, At::invocation};
  if (how == "ended") return {completed_text(history, operation), argument.id, At::completion};
  if (how == "input") return history.value_text(operation.input);
  if (how == "output") return history.value_text(operation.output);
  if (how == "text") return quoted_from(history, operation.output, 0);
  if (how == "rest") {
    return quoted_from(history, operation.output, reason.arguments[1].value.as_integer());
  }
  std::string name = name_of(history, operation, naming);
  const bool begins_sentence = gap.data() == reason.form + 1;
  // capitalize "the read"
  if (begins_sentence && operation.function == Function::read) name[0] = 'T';
  return {name, argument.id};
}

Sentence sentence_of(const History& history, const ObjectReason& reason, Naming naming) {
  Sentence sentence;
  std::string_view rest = reason.form;
  for (auto open = rest.find('{'); open != rest.npos; open = rest.find('{')) {
    const std::size_t close = rest.find('}');
    sentence += std::string(rest.substr(0, open));
    sentence += filled(history, reason, rest.substr(open + 1, close - open - 1), naming);
    rest.remove_prefix(close + 1);
  }
  return sentence + std::string(rest);
}

Sentence list_of(const History& history, std::span<const OperationId> ids,
                 bool names_processes = false) {
  Sentence text;
  for (const OperationId id : ids) {
    if (!text.mentions.empty()) text += ", ";
    const Operation& operation = history.operation(id);
    text.mentions.push_back({.id = id});
    const bool is_transaction = operation.function == Function::txn && operation.input.is_list();
    text += is_transaction ? '(' + transaction_text(history, operation) + ')'
                           : operation_text(history, operation);
    if (operation.is_ok() && operation.function == Function::read) {
      text += ' ' + result_text(history, operation);
    }
    if (names_processes) text += " by " + history.process_text(operation.process);
  }
  return text;
}

// Fallback explanation for any model: shows the longest legal prefix and why it cannot be extended.
void explain_by_dead_end(const ObjectWitness& witness, Report& report) {
  const History& history = witness.history;
  const SearchTask& task = witness.task;
  const SearchOutcome outcome = search_in_real_time(task);
  report.culprit = outcome.verdict == Verdict::invalid ? outcome.stuck_at : witness.members.back();
  if (outcome.verdict != Verdict::invalid) {
    return report.reasons.push_back("No order explains these " +
                                    std::to_string(witness.members.size()) +
                                    " operations: this was decided without trying them.");
  }
  std::vector<OperationId> order = outcome.order;
  const auto replay = [&] {
    return task.model.replay(task.operations, order, task.semantics, history.values());
  };
  const std::string state = replay().value_or("");
  const Sentence furthest = list_of(history, order, !task.model.is_anonymous(task.semantics));
  add_reason(report,
             (order.empty() ? "No operation that real time allows to come first can come first"
                            : "One order that gets furthest: " + furthest) +
                 (state.empty() ? "." : ". The value is " + state + " then."));
  EventNumber deadline = kNever;
  for (const Participant& next : task.participants) {
    if (next.invoked > deadline) break;
    if (std::ranges::count(order, next.id) > 0) continue;
    deadline = std::min(deadline, next.completed);
    order.push_back(next.id);
    add_reason(report,
               list_of(history, std::span(&next.id, 1), true) + ", which real time allows next, " +
                   (replay() ? "leads to no complete order either." : "is not possible there."));
    order.pop_back();
  }
  report.reasons.emplace_back("Every other order was tried; none explains all of them.");
}

}  // namespace

void explain_witness(const ObjectWitness& witness, Report& report) {
  ObjectExplanation found;
  for (const ObjectRule rule : witness.task.model.extras.rules) {
    if (found.code.empty()) found = rule(witness);
  }
  report.set_anomaly(found.code.empty() ? kNotLinearizable : found.code);
  if (found.code.empty()) return explain_by_dead_end(witness, report);
  report.culprit = found.culprit;
  for (const ObjectReason& reason : found.reasons) {
    add_reason(report, sentence_of(witness.history, reason, found.naming));
  }
}

}  // namespace ordeal::checkers
