// Splits an etcd request into one operation per key. This is sound because a linearizable history
// is also linearizable for each key. Parts that do not constrain the latest state are dropped:
// reads at an older revision, rejected requests, and transaction conditions. A key with a lease may
// disappear at any time after the put.

#include "checkers/formats/operation_records.hpp"

namespace ordeal::checkers {
namespace {

bool is_number_but_0(Value value) { return value.is_integer() && value.as_integer() != 0; }

struct EtcdRequest : ValueAccessor {
  // Adds one single-key operation. A nil `value` means that the key is deleted or absent.
  void add(std::string_view function, Value key, Value value, bool may_have_happened) const {
    ParsedOperation& operation = operations.begin(record.position);
    for (const OperationField field_id :
         {OperationField::client, OperationField::call, OperationField::return_}) {
      operation.set_field({field_id}, record.field(field_id).value,
                          record.field(field_id).position);
    }
    operation.set_field({OperationField::function}, pool.string(function), record.position);
    operation.set_field({OperationField::key}, key, record.position);
    operation.set_field({OperationField::value}, value, record.position);
    operation.set_field({OperationField::outcome},
                        pool.string(may_have_happened ? "unknown" : "ok"), record.position);
    operations.end();
  }

  // Returns the value of `entry`. The recorder stores only a hash of a long value.
  Value value_in(Value entry) const {
    const Value hash = member(member(entry, "Value"), "Hash");
    if (is_number_but_0(hash)) return pool.string("hash " + pool.text(hash));
    const Value value = member(member(entry, "Value"), "Value");
    return value.is_nil() ? pool.string("") : value;
  }

  void add_range(Value range, Value result) const {
    if (is_in_doubt || is_number_but_0(member(range, "Revision"))) return;
    const auto found = parts(member(result, "KVs"));
    for (const Value entry : found) add("read", member(entry, "Key"), value_in(entry), false);
    if (found.empty() && text(member(range, "End")).empty())
      add("read", member(range, "Start"), {}, false);
  }

  void add_step(Value step, Value result) const {
    const std::string_view type = text(member(step, "Type"));
    if (type == "range-operation") return add_range(member(step, "Range"), result);
    if (type == "delete-operation")
      return add("write", member(member(step, "Delete"), "Key"), {}, is_in_doubt);
    const Value put = member(step, "Put");
    add("write", member(put, "Key"), value_in(put), is_in_doubt);
    if (is_number_but_0(member(put, "LeaseID"))) add("write", member(put, "Key"), {}, true);
  }

  void add_transaction(Value transaction, Value result) const {
    const bool is_failure = text(member(result, "Failure")) == "true";
    const auto steps =
        parts(member(transaction, is_failure ? "OperationsOnFailure" : "OperationsOnSuccess"));
    const auto results = parts(member(result, "Results"));
    for (std::size_t i = 0; i < steps.size(); ++i)
      add_step(steps[i], i < results.size() ? results[i] : Value::nil());
  }

  OperationRecordBuilder& operations;
  const ParsedOperation& record;
  bool is_in_doubt;
};

}  // namespace

bool is_etcd_request(const ValueAccessor& accessor, Value request) {
  const std::string_view type = accessor.text(accessor.member(request, "Type"));
  if (type.starts_with("lease") || type == "defragment" || type == "compact") return true;
  return !type.empty() &&
         !(accessor.member(request, "Range").is_nil() && accessor.member(request, "Txn").is_nil());
}

void add_etcd_request(OperationRecordBuilder& operations, ParsedOperation record, Value request,
                      Value response) {
  const ValueAccessor accessor{operations.values()};
  if (!accessor.text(accessor.member(response, "ClientError")).empty()) return;
  const EtcdRequest etcd{accessor, operations, record,
                         !accessor.text(accessor.member(response, "Error")).empty()};
  const Value range = accessor.member(request, "Range");
  if (!range.is_nil()) etcd.add_range(range, accessor.member(response, "Range"));
  etcd.add_transaction(accessor.member(request, "Txn"), accessor.member(response, "Txn"));
}

}  // namespace ordeal::checkers
