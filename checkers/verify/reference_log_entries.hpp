#pragma once

#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {

/// One message as sent or polled by one operation, with its offset if the operation learned it.
struct ReferenceLogEntry {
  using Name = std::pair<Value, Value>;  ///< identifies a message: (key, value)

  Name name() const { return {key, value}; }

  Value key;
  Value value;
  std::optional<std::int64_t> offset;
  OperationId id = 0;
  bool is_poll = false;
};

/// The messages that the operations of a history sent and polled, including those of operations
/// that completed only partly.
struct ReferenceLogEntries {
  ReferenceLogEntries(const History& history, const VerdictClaim& claim, const Members& members);

  std::vector<ReferenceLogEntry> all;        ///< in operation order
  std::set<ReferenceLogEntry::Name> sent;    ///< by an operation that may have taken effect
  std::set<ReferenceLogEntry::Name> polled;  ///< by an ok operation
  /// The members whose sends took effect: the member is ok, or an ok member polled one of its
  /// sends.
  std::set<OperationId> committed;
  /// (operation, key) pairs for the logs that a consumer gained or lost during the operation.
  std::set<std::pair<OperationId, Value>> rebalanced;
};

/// Returns whether a member is a successful poll that began after the last acknowledged send and
/// returned no message of this key. If the history assigns keys to consumers, the poll's consumer
/// must have the key.
bool has_empty_final_poll(const History& history, const ReferenceLogEntries& entries,
                          const Members& members, Value key);

}  // namespace ordeal::checkers
