// Checks the unique-ids and write-skew workloads. Both forbid duplicates: two operations that
// return the same id, or two successful inserts of the same pair.

#include <map>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool is_generate(const History& history, const Operation& operation) {
  return has_function(history, operation, "generate");
}

bool is_insert(const History& history, const Operation& operation) {
  return has_function(history, operation, "insert");
}

}  // namespace

Report check_unique_ids(const History& history, const CheckOptions& options) {
  WorkloadCheck check(
      history, options,
      {"unique-ids", "ids", &is_generate, "this workload has \"generate\"", {kDuplicateId}});
  ValueIndex given;
  std::vector<OperationId> first;  // by generated id: the first operation that returned it
  for (const OperationId id : check.ids()) {
    const Operation& operation = history.operation(id);
    if (!operation.is_ok()) continue;
    const std::uint32_t at = given.id_of(operation.output);
    if (at == first.size()) first.push_back(id);
    if (first[at] == id) continue;
    const std::string got = " got " + history.value_text(operation.output);
    check.found(kDuplicateId, {id, first[at]},
                {check.text(first[at]) + got + '.', check.text(id) + got + " too."});
  }
  return check.finish(first.empty() ? "no id was generated" : "");
}

Report check_write_skew(const History& history, const CheckOptions& options) {
  WorkloadCheck check(
      history, options,
      {"write-skew", "pairs", &is_insert, "this workload has \"insert\"", {kWriteSkew}});
  std::map<std::pair<KeyId, Value>, OperationId> inserted;
  for (const OperationId id : check.ids()) {
    const Operation& insert = history.operation(id);
    if (!insert.is_ok()) continue;
    // The pair is identified by k in an input of the form [k [a b]], or else by the operation's
    // key.
    const auto parts = check.items(insert.input);
    const Value pair = parts.size() == 2 && parts[1].is_list() ? parts[0] : Value::nil();
    const OperationId other = inserted.emplace(std::pair(insert.key, pair), id).first->second;
    if (other == id) continue;
    check.found(
        kWriteSkew, {id, other},
        {check.text(other) + " succeeded.",
         check.text(id) + " succeeded too: each checked for the other, and neither saw it."});
  }
  return check.finish(inserted.empty() ? "no insert succeeded" : "");
}

bool fits_unique_ids(const History& history) { return has_only(history, &is_generate); }
bool fits_write_skew(const History& history) { return has_only(history, &is_insert); }

}  // namespace ordeal::checkers
