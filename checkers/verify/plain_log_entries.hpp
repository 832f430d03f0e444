#pragma once

#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "checkers/verify/plain_workloads.hpp"

namespace ordeal::checkers {

// A message as one operation knows it: sent or polled, with its offset if the operation was told.
struct PlainEntry {
  using Name = std::pair<Value, Value>;  // of a message: its key and its value

  Name name() const { return {key, value}; }

  Value key;
  Value value;
  std::optional<std::int64_t> offset;
  OperationId id = 0;
  bool is_poll = false;
};

// The messages that the operations of a history sent and polled, as far as they got.
struct PlainEntries {
  PlainEntries(const History& history, const Claim& claim, const Members& members);

  std::vector<PlainEntry> all;        // in the order of the operations
  std::set<PlainEntry::Name> sent;    // by an operation that may have happened
  std::set<PlainEntry::Name> polled;  // by an ok operation
  // The members whose sends took effect: they were ok, or an ok member polled one of the sends.
  std::set<OperationId> committed;
  // The logs that a consumer was given, or lost, during an operation.
  std::set<std::pair<OperationId, Value>> rebalanced;
};

// Returns whether a member is a successful poll that began after the last acknowledged send and
// returned no message of this key. If the history assigns keys to consumers, the poll's consumer
// must have the key.
bool has_empty_final_poll(const History& history, const PlainEntries& entries,
                          const Members& members, Value key);

}  // namespace ordeal::checkers
