#pragma once

#include <optional>
#include <span>

#include "checkers/formats/reading.hpp"

namespace ordeal::checkers {

/// Recognizes, builds and compares Elle-style micro-operations: [r key], [r key result], [w key
/// value] and [append key value]. Their lists are not interned; see ValuePool::unindexed_list().
struct MicroOperations : ValueAccessor {
  explicit MicroOperations(ValuePool& values) : ValueAccessor{values} {}

  /// Returns true if `items` are the elements of one micro-operation.
  bool is_micro_operation(std::span<const Value> items) const {
    return (items.size() == 2 || items.size() == 3) &&
           (items[0] == read || items[0] == write || items[0] == append);
  }
  /// Returns true if `value` is a non-empty list of micro-operations.
  bool is_transaction(Value value) const;
  /// Builds [r key value] or [w key value].
  Value read_or_write(bool is_read, Value key, Value value) const;

  /// Normalizes two alternative transaction notations and returns any other value unchanged.
  /// Knossos' multi-register spells out `read` and `write`. In jepsen.independent's [key
  /// [micro-operations]], each inner key becomes the pair [outer inner].
  Value in_canonical_notation(Value value) const;
  /// Returns the transaction with every micro-operation padded to three elements. If `is_request`,
  /// all reads hold nil.
  Value filled_in(Value transaction, bool is_request) const;
  /// Returns true if `done` is a valid completion of the invoked transaction `requested`, that is,
  /// they are equal apart from read results.
  bool are_same(Value requested, Value done) const;

  /// Returns true if `value` is a list of [send key value], [send key [offset value]], [poll] and
  /// [poll messages].
  bool are_kafka_operations(Value value) const;
  /// Returns true if both are lists of sends and polls, and are equal apart from poll results and
  /// send offsets.
  bool are_same_kafka_operations(Value requested, Value done) const;

  const Value read = pool.string("r");
  const Value write = pool.string("w");
  const Value append = pool.string("append");
  const Value long_read = pool.string("read");
  const Value long_write = pool.string("write");
  const Value send = pool.string("send");
  const Value poll = pool.string("poll");
};

}  // namespace ordeal::checkers
