// Checks the Jepsen workloads whose writes insert rows: causal-reverse and sequential (from the
// CockroachDB and TiDB tests).

#include <map>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool is_flat_list(const History& history, Value list) {
  return list.is_list() && std::ranges::none_of(list_items(history, list), &Value::is_list);
}

// Returns true if `output` has the form [key [row ...]].
bool is_key_with_rows(const History& history, Value output) {
  const auto pair = list_items(history, output);
  return pair.size() == 2 && !pair[0].is_list() && !pair[0].is_nil() &&
         is_flat_list(history, pair[1]);
}

bool has_read_rows(const Operation& read) {
  return read.function == Function::read && read.is_ok() && !read.output.is_nil();
}

// Returns true if `operation` writes a scalar, or is a read whose result is absent or satisfies
// `has_shape`.
template <bool (*has_shape)(const History&, Value)>
bool is_row_operation(const History& history, const Operation& operation) {
  if (operation.function == Function::write) {
    return !operation.input.is_nil() && !operation.input.is_list();
  }
  return has_read_rows(operation) ? has_shape(history, operation.output)
                                  : operation.function == Function::read;
}

bool fits_rows(const History& history, OperationTest test) {
  return has_only(history, test) && has_any(history, Function::write) &&
         std::ranges::any_of(history.operations(), &has_read_rows);
}

class CausalReverseCheck : WorkloadCheck {
 public:
  CausalReverseCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"causal-reverse",
                       "writes before writes",
                       &is_row_operation<is_flat_list>,
                       "this workload has writes of values and reads of lists of them",
                       {kCausalReverse}}) {}

  Report run() {
    for (const OperationId id : ids()) {
      if (operation(id).function == Function::write) record_write(id);
    }
    for (auto& [key, rows] : keys_) {
      std::ranges::sort(rows.acknowledged, {},
                        [&](OperationId id) { return operation(id).complete_event; });
    }
    for (const OperationId id : ids()) {
      if (has_read_rows(operation(id)) && history_.has_real_time()) evaluate(id);
    }
    return finish(is_compared_ ? "" : "no read saw a write that began after another one was over");
  }

 private:
  struct Rows {
    std::map<Value, OperationId> writes;
    Ids acknowledged;  // ok writes, sorted by completion
  };

  void record_write(OperationId id) {
    const Operation& write = operation(id);
    Rows& rows = keys_[write.key];
    OperationId& writer = rows.writes.emplace(write.input, id).first->second;
    if (operation(writer).is_fail() && !write.is_fail()) writer = id;  // a retry
    if (write.is_ok()) rows.acknowledged.push_back(id);
    if (writer == id || write.is_fail()) return;
    refuse(history_.value_text(write.input) +
           " is written twice: a read cannot identify which write it saw");
  }

  // Checks one read. Only the observed write that began last matters: any write that completed
  // before another observed write began also completed before that one began.
  void evaluate(OperationId read) {
    const Rows& rows = keys_[operation(read).key];
    Ids seen;
    for (const Value value : items(operation(read).output)) {
      const auto write = rows.writes.find(value);
      if (write != rows.writes.end()) seen.push_back(write->second);
    }
    if (seen.empty()) return;
    seen = ascending(std::move(seen));  // in invocation order
    const Operation& newest = operation(seen.back());
    for (const OperationId before : rows.acknowledged) {
      if (operation(before).complete_event > newest.invoke_event) return;
      is_compared_ = true;
      if (std::ranges::binary_search(seen, before)) continue;
      return found(kCausalReverse, {read, before, seen.back()},
                   {text(before) + " was over (" + completed(before) + ") before " +
                        text(seen.back()) + " began (" + invoked(seen.back()) + ").",
                    opening(read) + " returned " + history_.value_text(newest.input) +
                        ", and not " + history_.value_text(operation(before).input) + '.'});
    }
  }

  std::map<KeyId, Rows> keys_;
  bool is_compared_ = false;  // some read was required to observe a write
};

}  // namespace

Report check_causal_reverse(const History& history, const CheckOptions& options) {
  return CausalReverseCheck(history, options).run();
}

Report check_sequential_inserts(const History& history, const CheckOptions& options) {
  WorkloadCheck check(history, options,
                      {"sequential-inserts",
                       "rows of a key",
                       &is_row_operation<is_key_with_rows>,
                       "this workload has writes of keys and reads of [key [row ...]]",
                       {kSequentialInserts}});
  std::map<Value, OperationId> writes;  // by the key written
  for (const OperationId id : check.ids()) {
    const Operation& write = history.operation(id);
    if (write.function == Function::write) writes.emplace(write.input, id);
  }
  bool saw_rows = false;
  for (const OperationId id : check.ids()) {
    if (!has_read_rows(history.operation(id))) continue;
    const auto result = check.items(history.operation(id).output);
    const auto rows = check.items(result[1]);
    const auto first = std::ranges::find_if_not(rows, &Value::is_nil);
    const auto missing = std::find(first, rows.end(), Value::nil());
    saw_rows |= first != rows.end();
    if (missing == rows.end()) continue;
    // Rows are numbered from 0 in insertion order.
    const std::string key = history.values().plain(result[0]);
    const std::string later = key + '_' + std::to_string(rows.end() - first - 1);
    const std::string earlier = key + '_' + std::to_string(rows.end() - missing - 1);
    Occurrence shown{.code = kSequentialInserts, .operations = {id}, .key = key};
    shown.reasons = {
        "The write of " + key + " inserted " + earlier + ", and then " + later + '.',
        check.opening(id) + " saw row " + later + " first, and after that no row " + earlier + '.'};
    if (writes.contains(result[0])) shown.operations.push_back(writes[result[0]]);
    check.found(kSequentialInserts, [&] { return shown; });
  }
  return check.finish(saw_rows ? "" : "no read saw any row");
}

bool fits_causal_reverse(const History& history) {
  return fits_rows(history, &is_row_operation<is_flat_list>);
}

bool fits_sequential_inserts(const History& history) {
  return fits_rows(history, &is_row_operation<is_key_with_rows>);
}

}  // namespace ordeal::checkers
