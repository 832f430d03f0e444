#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "checkers/models/semantics.hpp"

namespace ordeal::checkers {

using LogOffset = std::int64_t;

// A message as one operation knows it; with its offset if the operation was told.
struct LogEntry {
  OperationId id = 0;
  Value key;
  Value value;
  std::optional<LogOffset> offset;
};

// The sends and polls of one operation, in its order.
struct LogOperation {
  std::span<const LogEntry> sends;
  std::span<const LogEntry> polls;
  std::span<const Value> rebalanced;  // keys that were reassigned in the middle
};

// The sends and polls of a history, in the form of Jepsen's kafka workload: "send", "poll" and
// "txn" have lists of ["send" key value] and ["poll"]. As far as an operation got, these are
// ["send" key [offset value]] and ["poll" [[key [[offset value] ...]] ...]]. Poll results count
// however the operation ended; sends in doubt count once an ok poll returned one of them.
class LogTable {
 public:
  using Message = std::pair<Value, Value>;  // key and value
  enum class Sending : std::uint8_t { kSent, kMaybe, kFailed };
  struct Sender {
    OperationId id = 0;
    Sending sending = Sending::kFailed;
    bool is_only_one = true;
  };
  struct Place {
    LogOffset first = 0;
    LogOffset last = 0;
  };

  LogTable(const History& history, FailMeaning fail);

  // The first ok operation that is no list of sends and polls, if there is one.
  std::optional<OperationId> misfit() const { return misfit_; }

  bool is_of_logs(const Operation& operation) const;
  LogOperation of(OperationId id) const;
  // Whether its sends took effect: it was ok, or an ok poll returned one of them.
  bool is_committed(OperationId id) const { return is_committed_[id]; }

  std::span<const LogEntry> sends() const { return sends_; }
  std::span<const LogEntry> polls() const { return polls_; }
  // The likeliest sender: one that is known to have sent it before one that failed. Null if there
  // is none.
  const Sender* sender_of(const LogEntry& entry) const;
  // The first ok poll of the message, or null.
  const LogEntry* poll_of(const LogEntry& entry) const;
  // The first and the last offset at which the message is known to be, or null.
  const Place* place_of(const LogEntry& entry) const;
  // All messages with a known offset, by key and offset, those of one offset as in the history.
  std::span<const LogEntry> sightings() const { return sightings_; }
  // The entry that shows this message at that offset, or null.
  const LogEntry* sighting_of(const LogEntry& entry, LogOffset offset) const;
  // An entry that shows a message between two offsets of a key, or null.
  const LogEntry* known_between(Value key, LogOffset from, LogOffset to) const;

  // Returns whether the operation is an "assign" or a "subscribe" that did not fail.
  bool changes_assignment(const Operation& operation) const;
  // Returns, for each of these keys that has one, a successful poll that began after the last
  // acknowledged send and returned no message of the key, although its consumer was assigned the
  // key. In a history without assignments, every consumer polls all keys.
  std::map<Value, OperationId> empty_final_polls(const std::set<Value>& keys) const;

 private:
  struct Range {
    std::size_t sends, polls, rebalanced;  // first indices
  };

  std::span<const Value> elements(Value list) const;
  bool is_word(Value value, std::string_view word) const;
  bool read_part(OperationId id, std::span<const Value> words);
  bool read_poll(OperationId id, Value messages);
  void settle_senders(FailMeaning fail);
  void settle_places();
  // The first of the sightings at that offset or behind it.
  std::vector<LogEntry>::const_iterator first_from(Value key, LogOffset offset) const;

  const History& history_;
  std::optional<OperationId> misfit_;
  std::vector<LogEntry> sends_, polls_, sightings_;
  std::vector<Value> rebalanced_;
  std::vector<Range> ranges_ = {{0, 0, 0}};  // by operation, and one more
  std::vector<bool> is_committed_;
  std::map<Message, Sender> senders_;
  std::map<Message, LogEntry> polled_;
  std::map<Message, Place> places_;
};

}  // namespace ordeal::checkers
