#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// Returns the canonical name of a function: "cas" for "compareAndSet!", "read" for "get",
/// "increment" for "incr". Unknown names are returned unchanged.
std::string_view canonical_function_name(std::string_view name);

/// Returns true if `value` is a status (true, false or "ok") rather than a data value.
bool is_status_value(const ValuePool& pool, Value value);

/// Rewrites, in place, the functions and results whose meaning depends on the rest of the history:
/// - If the history has a queue operation such as poll, take or receive, these operations become
///   dequeue, and offer, insert, send, produce, add and similar names become enqueue.
/// - Insert and delete of elements become the add and remove of a set, and contains becomes a read
///   of one element.
/// - In the history of a set, a read with an argument tests membership. In other histories the
///   argument is dropped. File readers pass the argument in Operation::expected, or as the key if
///   the adds have no key.
/// - In a history of reads and writes, delete becomes a write of nil.
/// - Put-if-absent becomes a cas from nil. If it returned a value other than its input, it becomes
///   a read of that value.
/// - A status result (see is_status_value()) is not data. For a set it becomes 1 or 0, and reports
///   whether the operation changed the set or whether the element is present. Any other operation
///   that returned false did not take effect.
/// - If a function only ever returned its own input, its results are dropped, unless its name says
///   that it returns a value, as add-and-get and increment-and-get do.
///
/// `others` holds the names of the functions numbered Function::other and above.
void normalize_operations(std::span<Operation> operations, const ValuePool& pool,
                          const ValueIndex& keys, const std::vector<std::string>& others);

}  // namespace ordeal::checkers
