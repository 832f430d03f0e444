#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "checkers/graphs/flat_rows.hpp"
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers {

using LogOffset = std::int64_t;

/// One message as sent or polled by one operation, with its offset if the operation learned it.
struct LogEntry {
  OperationId id = 0;
  Value key;
  Value value;
  std::optional<LogOffset> offset;
};

/// The sends and polls of one operation, in program order.
struct LogOperation {
  std::span<const LogEntry> sends;
  std::span<const LogEntry> polls;
  std::span<const Value> rebalanced;  ///< keys reassigned during the operation
};

/// An index of the sends and polls in a history of Jepsen's kafka workload.
///
/// The input of a `send`, `poll` or `txn` operation is a list of `["send" key value]` and
/// `["poll"]` micro-operations. Completed micro-operations have the forms
///   ["send" key [offset value]]
///   ["poll" [[key [[offset value] ...]] ...]]
/// Poll results count regardless of how the operation ended. The sends of an indeterminate
/// operation count once an ok poll has returned one of them.
class LogTable {
 public:
  using Message = std::pair<Value, Value>;  ///< (key, value)
  enum class SendOutcome : std::uint8_t { sent, maybe, failed };
  /// An operation that sent a message. `is_unique` is false if the message was sent repeatedly.
  struct Sender {
    OperationId id = 0;
    SendOutcome sending = SendOutcome::failed;
    bool is_unique = true;
  };
  struct OffsetRange {
    LogOffset first = 0;
    LogOffset last = 0;
  };

  LogTable(const History& history, FailMeaning fail);

  /// Returns the first ok operation that is not a list of sends and polls, or nullopt if there is
  /// none.
  std::optional<OperationId> first_malformed() const { return first_malformed_; }

  /// Returns true for `send`, `poll` and `txn` operations.
  bool is_kafka_operation(const Operation& operation) const;
  LogOperation of(OperationId id) const { return {sends_[id], polls_[id], rebalanced_[id]}; }
  /// Returns true if the operation's sends took effect: it is ok, or an ok poll returned one of
  /// them.
  bool is_committed(OperationId id) const { return is_committed_[id]; }

  std::span<const LogEntry> sends() const { return sends_.all(); }
  std::span<const LogEntry> polls() const { return polls_.all(); }
  /// Returns the most likely sender of the message, preferring ok over indeterminate over failed
  /// operations. Returns null if the message was never sent.
  const Sender* sender_of(const LogEntry& entry) const;
  /// Returns the first ok poll of the message, or null if there is none.
  const LogEntry* poll_of(const LogEntry& entry) const;
  /// Returns the lowest and highest offsets at which the message was observed, or null if it has no
  /// known offset.
  const OffsetRange* offsets_of(const LogEntry& entry) const;
  /// Returns all entries with a known offset, sorted by key, offset and operation id.
  std::span<const LogEntry> sightings() const { return sightings_; }
  /// Returns an entry that shows this message at `offset`, or null if there is none.
  const LogEntry* sighting_of(const LogEntry& entry, LogOffset offset) const;
  /// Returns an entry of `key` whose offset is strictly between `from` and `to`, or null if there
  /// is none.
  const LogEntry* known_between(Value key, LogOffset from, LogOffset to) const;

  /// Returns whether the operation is an "assign" or a "subscribe" that did not fail.
  bool changes_assignment(const Operation& operation) const;
  /// Returns, for each of these keys that has one, a successful poll that began after the last
  /// acknowledged send and returned no message of the key, although its consumer was assigned the
  /// key. In a history without assignments, every consumer polls all keys.
  std::map<Value, OperationId> empty_final_polls(const std::set<Value>& keys) const;

 private:
  std::span<const Value> elements(Value list) const;
  bool is_token(Value value, std::string_view token) const;
  bool read_part(OperationId id, std::span<const Value> items);
  bool read_poll(OperationId id, Value messages);
  void find_senders(FailMeaning fail);
  void compute_offset_ranges();
  // Returns the first element of `sightings_` at or after (`key`, `offset`).
  std::vector<LogEntry>::const_iterator first_from(Value key, LogOffset offset) const;

  const History& history_;
  std::optional<OperationId> first_malformed_;
  FlatRows<LogEntry> sends_, polls_;  // by operation
  FlatRows<Value> rebalanced_;        // by operation
  std::vector<LogEntry> sightings_;
  std::vector<bool> is_committed_;
  std::map<Message, Sender> senders_;
  std::map<Message, LogEntry> polled_;
  std::map<Message, OffsetRange> offset_ranges_;
};

}  // namespace ordeal::checkers
