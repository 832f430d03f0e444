#pragma once

#include <optional>
#include <span>

#include "checkers/formats/reading.hpp"

namespace ordeal::checkers {

// Recognises, makes and compares the micro-operations of transactions: [r key], [r key result],
// [w key value], [append key value]. Their lists are not indexed: see ValuePool::unindexed_list().
struct MicroOperations : Forms {
  explicit MicroOperations(ValuePool& values) : Forms{values} {}

  bool is_one(std::span<const Value> words) const {
    return (words.size() == 2 || words.size() == 3) &&
           (words[0] == read || words[0] == write || words[0] == append);
  }
  // Whether the value is a list of micro-operations, at least one.
  bool is_transaction(Value value) const;
  Value read_or_write(bool is_read, Value key, Value value) const;

  // Rewrites two other notations of a transaction, and returns any other value as it is. Knossos'
  // multi-register spells read and write out. In [key [micro-operations]] of jepsen.independent,
  // the keys become pairs of the outer key and their own.
  Value in_usual_notation(Value value) const;
  // The transaction with three words in each micro-operation; the reads of a request hold nil.
  Value filled_in(Value transaction, bool is_request) const;
  // Whether a transaction that was invoked with `asked` can have completed with `done`: they are
  // the same, but for what reads returned.
  bool are_same(Value asked, Value done) const;

  // Whether the value is a list of [send key value], [send key [offset value]], [poll] and
  // [poll messages].
  bool are_of_logs(Value value) const;
  // Whether both are such lists, and the same but for what polls returned and the offsets of sends.
  bool are_same_of_logs(Value asked, Value done) const;

  const Value read = pool.string("r");
  const Value write = pool.string("w");
  const Value append = pool.string("append");
  const Value whole_read = pool.string("read");
  const Value whole_write = pool.string("write");
  const Value send = pool.string("send");
  const Value poll = pool.string("poll");
};

}  // namespace ordeal::checkers
