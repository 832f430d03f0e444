// Sequential consistency of registers, as a level of transactions with one operation each.

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>

#include "checkers/codes.hpp"
#include "checkers/sessions/causal.hpp"
#include "checkers/sessions/sequential_objects.hpp"
#include "checkers/sessions/sessions.hpp"
#include "checkers/transactions/check_level.hpp"

namespace ordeal::checkers {
namespace {

// The same history with each operation as a transaction of the same number. Operations that do not
// count have failed.
class AsTransactions {
 public:
  AsTransactions(const SessionTable& table, const Semantics& semantics)
      : history_(table.history()), table_(table), semantics_(semantics) {}

  History run() {
    builder_.forget_real_time();
    for (OperationId id = 0; id < history_.operations().size(); ++id) {
      const Operation& operation = history_.operation(id);
      const bool writes = table_.counts(id) && operation.function != Function::kRead;
      if (writes) ++writers_[{operation.key, operation.input}];
    }
    for (OperationId id = 0; id < history_.operations().size(); ++id) {
      const Operation& operation = history_.operation(id);
      const Value process = copied(history_.process_value(operation.process));
      builder_.invoke({.process = process, .function = Function::kTxn, .input = parts(id, false)});
      const bool counts = table_.counts(id);
      builder_.complete({.process = process,
                         .completion = counts ? Completion::kOk : Completion::kFail,
                         .output = counts ? parts(id, true) : Value::nil()});
    }
    History history = builder_.finish();
    for (const auto& [key, value] : read_at_first_) history.set_initial_value(key, value);
    return history;
  }

 private:
  Value part(std::string_view kind, const Operation& operation, Value value) {
    const std::array<Value, 3> words = {builder_.values().string(kind),
                                        copied(history_.key_value(operation.key)), value};
    return builder_.values().list(words);
  }

  // Copies a value into the pool of the new history.
  Value copied(Value value) {
    if (value.is_string()) return builder_.values().string(history_.values().text_of(value));
    if (!value.is_list()) return value;
    std::vector<Value> elements;
    for (const Value element : history_.values().elements_of(value)) {
      elements.push_back(copied(element));
    }
    return builder_.values().list(elements);
  }
  Value renamed(Value value) {
    return value.is_nil() ? builder_.values().string("nil") : copied(value);
  }

  // Makes written values unique. One that was written more than once, does not count or is the
  // initial one gets the number of its operation.
  Value written(OperationId id) {
    const Operation& operation = history_.operation(id);
    const bool is_one = table_.counts(id) &&
                        operation.input != semantics_.initial_of(operation.key) &&
                        writers_[{operation.key, operation.input}] == 1;
    if (is_one) return renamed(operation.input);
    return builder_.values().string(history_.value_text(operation.input) + " of operation " +
                                    std::to_string(id));
  }

  Value initial_of(KeyId key) {
    const Value value = copied(semantics_.initial_of(key));
    if (!value.is_nil()) read_at_first_[copied(history_.key_value(key))] = value;
    return value;
  }

  Value parts(OperationId id, bool with_results) {
    const Operation& operation = history_.operation(id);
    std::vector<Value> all;
    if (table_.reads_known(id)) {
      const OperationId source = table_.source(id);
      const Value seen = source == kInitialSource ? initial_of(operation.key) : written(source);
      all.push_back(part("r", operation, with_results ? seen : Value::nil()));
    }
    if (operation.function != Function::kRead) {
      all.push_back(part("w", operation, written(id)));
    }
    return builder_.values().list(all);
  }

  const History& history_;
  const SessionTable& table_;
  const Semantics& semantics_;
  HistoryBuilder builder_;
  std::map<std::pair<KeyId, Value>, std::size_t> writers_;  // number of writers
  std::map<Value, Value> read_at_first_;                    // by key
};

SessionOutcome find_disorder(const SessionTable& table, const CheckOptions& options,
                             std::uint64_t steps_max) {
  // This finds most violations, faster and with a shorter explanation.
  SessionOutcome divergence = find_divergence(table, steps_max);
  if (divergence.violation) {
    divergence.violation->code = kNotSequential;
    return divergence;
  }
  CheckOptions of_transactions;
  of_transactions.model = "rw-register";
  of_transactions.steps_max = steps_max;
  of_transactions.shrink = options.shrink;
  const History transactions = AsTransactions(table, options.semantics).run();
  of_transactions.semantics.initial_of_keys = &transactions.initial_values();
  constexpr Level kLevel = Level::kStrongSessionSerializable;
  TransactionExamination examination(transactions, of_transactions, TxnModel::kRegister);
  const Report found = check_level(examination, of_transactions, kLevel);
  if (found.verdict != Verdict::kInvalid) {
    SessionOutcome outcome{std::nullopt, found.verdict == Verdict::kUnknown};
    const bool is_valid = found.verdict == Verdict::kValid;
    if (is_valid) outcome.order = examination.judged_by(kLevel, of_transactions).order;
    return outcome;
  }
  SessionViolation violation{
      kNotSequential, {*found.culprit}, found.reasons, found.named, found.steps};
  violation.operations.insert(violation.operations.end(), found.witness.begin(),
                              found.witness.end());
  // The levels that forbid it are about transactions, so their sentence goes.
  const bool names_levels = violation.reasons.back().find(" is forbidden by ") != std::string::npos;
  if (names_levels) violation.reasons.pop_back();
  return {std::move(violation), false};
}

}  // namespace

Report check_sequential_consistency(const History& history, const CheckOptions& options) {
  const bool registers =
      options.model.empty() || options.model == "register" || options.model == "cas-register";
  if (!registers || !SessionTable(history, options.semantics).refusal().empty()) {
    return check_sequential_objects(history, options);
  }
  return judge_sessions(
      "sequential-consistency", history, options,
      [&](const SessionTable& table, std::uint64_t steps_max) {
        return find_disorder(table, options, steps_max);
      },
      true);
}

}  // namespace ordeal::checkers
