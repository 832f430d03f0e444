#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/history/history.hpp"

namespace ordeal::checkers {

// Returns the canonical name of a function: "cas" for "compareAndSet!", "read" for "get",
// "increment" for "incr". Unknown names are returned unchanged.
std::string_view canonical_function_name(std::string_view name);

// Returns true if `value` is a status (true, false or "ok") rather than a data value.
bool is_status_value(const ValuePool& pool, Value value);

// Resolves function names and results whose meaning depends on the rest of the history:
//   - if there is a poll, take, receive or the like, these are dequeue, and offer, insert, send,
//     produce, add, ... are enqueue;
//   - insert and delete of elements are a set's add and remove; contains reads one element;
//   - in the history of a set, a read with an argument tests membership; elsewhere the argument is
//     dropped. Readers of files pass it in Operation::expected, or as the key if adds have no key;
//   - beside read and write, delete writes nil;
//   - put-if-absent is a cas from nil; if it returned another value, it is a read of that value;
//   - a status is not a value: for a set it reports whether the operation changed anything (1 or
//   0), or
//     whether the element is there; any other operation that returned false did not happen;
//   - a function that only ever returned its own input returned nothing, unless its name says
//     otherwise: add-and-get, increment-and-get.
// `others`: the names of the functions from Function::kOther on.
void normalize_operations(std::span<Operation> operations, const ValuePool& pool,
                          const ValueIndex& keys, const std::vector<std::string>& others);

}  // namespace ordeal::checkers
