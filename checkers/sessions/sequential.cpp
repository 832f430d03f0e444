// Decides sequential consistency of registers by reduction to strong session serializability, with
// one transaction per operation.

#include <array>
#include <map>
#include <string>

#include "checkers/sessions/deciders.hpp"
#include "checkers/transactions/check_level.hpp"

namespace ordeal::checkers {
namespace {

// Converts register operations to transactions, giving every write a unique value.
class AsTransactions {
 public:
  AsTransactions(const SessionTable& table, const Semantics& semantics)
      : history_(table.history()), table_(table), semantics_(semantics) {
    for (NodeId node = 0; node < table.size(); ++node) {
      const Operation& write = history_.operation(table.node(node).id);
      if (table.node(node).is_write) ++writers_[{write.key, write.input}];
    }
  }

  // Returns a history with one transaction per id. An operation that is not in the table becomes an
  // empty, failed transaction.
  History run(const std::vector<OperationId>& ids) {
    builder_.forget_real_time();
    for (const OperationId id : ids) {
      const std::uint32_t at = position_of(table_.members(), id);
      const bool counts = at != kNoNode && table_.has_happened(at) &&
                          (table_.members()[at].source != kUnknownSource ||
                           history_.operation(id).function != Function::read);
      const Value process = copied(history_.process_value(history_.operation(id).process));
      const auto parts = [&](bool with_results) {
        return builder_.values().list(counts ? parts_of(table_.members()[at], with_results)
                                             : std::vector<Value>());
      };
      builder_.invoke({.process = process, .function = Function::txn, .input = parts(false)});
      builder_.complete({.process = process,
                         .completion = counts ? Completion::ok : Completion::fail,
                         .output = counts ? parts(true) : Value::nil()});
    }
    History history = builder_.finish();
    for (const auto& [key, value] : initial_values_) history.set_initial_value(key, value);
    return history;
  }

 private:
  // Copies `value` into the value pool of the new history.
  Value copied(Value value) {
    if (value.is_string()) return builder_.values().string(history_.values().text_of(value));
    if (!value.is_list()) return value;
    std::vector<Value> elements;
    for (const Value element : history_.values().elements_of(value)) {
      elements.push_back(copied(element));
    }
    return builder_.values().list(elements);
  }

  // Returns a unique value for the write `id`. A value that is nil, equals the initial value or is
  // written more than once is tagged with the operation's id.
  Value written(OperationId id) {
    const Operation& write = history_.operation(id);
    const bool is_unique = !write.input.is_nil() && writers_[{write.key, write.input}] == 1 &&
                           write.input != semantics_.initial_of(write.key);
    if (is_unique) return copied(write.input);
    return builder_.values().string(history_.value_text(write.input) + " of operation " +
                                    std::to_string(id));
  }

  std::vector<Value> parts_of(const SessionMember& member, bool with_results) {
    const Operation& operation = history_.operation(member.id);
    const Value key = copied(history_.key_value(operation.key));
    std::vector<Value> parts;
    const auto add = [&](std::string_view kind, Value value) {
      const std::array<Value, 3> items = {builder_.values().string(kind), key, value};
      parts.push_back(builder_.values().list(items));
    };
    if (member.source != kUnknownSource) {
      const bool is_initial = member.source == kInitialSource;
      const Value seen =
          is_initial ? copied(semantics_.initial_of(operation.key)) : written(member.source);
      if (is_initial && !seen.is_nil()) initial_values_[key] = seen;
      add("r", with_results ? seen : Value::nil());
    }
    if (operation.function != Function::read) add("w", written(member.id));
    return parts;
  }

  const History& history_;
  const SessionTable& table_;
  const Semantics& semantics_;
  HistoryBuilder builder_;
  std::map<std::pair<KeyId, Value>, std::size_t> writers_;  // number of writes per key and value
  std::map<Value, Value> initial_values_;                   // by key
};

}  // namespace

SessionResult decide_sequential(const SessionTable& table, const SessionQuery& query) {
  // Try the weaker model first: it finds most violations, faster and with a shorter explanation.
  SessionResult weaker = decide_causal_convergence(table, query);
  if (weaker.violation) weaker.violation->code = query.code;
  if (weaker.violation) return weaker;
  // Explanations refer to transactions by number, so pad `ids` to keep the numbering of the full
  // history.
  std::vector<OperationId> ids;
  for (const SessionMember& member : table.members()) {
    while (query.needs_explanation && ids.size() < member.id)
      ids.push_back(OperationId(ids.size()));
    ids.push_back(member.id);
  }
  const History transactions = AsTransactions(table, query.options.semantics).run(ids);
  CheckOptions options = query.options;
  options.model = "rw-register";
  options.semantics = {};
  options.semantics.initial_of_keys = &transactions.initial_values();
  const Report report = check_level(transactions, options, Level::strong_session_serializable);
  SessionResult decision{.is_undecided = report.verdict == Verdict::unknown};
  if (report.verdict == Verdict::valid && report.proof) decision.proof = *report.proof;
  // Take the reasons from the anomaly rather than from the report, whose extra sentence about
  // isolation levels applies only to transactions.
  for (const AnomalyReport& anomaly : report.anomalies) {
    if (anomaly.code != report.code) continue;
    decision.violation = {query.code,
                          {ids[*report.culprit]},
                          {anomaly.reasons.begin(), anomaly.reasons.end()},
                          anomaly.steps,
                          report.named};
    for (const OperationId id : report.witness) decision.violation->operations.push_back(ids[id]);
  }
  return decision;
}

}  // namespace ordeal::checkers
