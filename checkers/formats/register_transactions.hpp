#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "checkers/formats/micro_operations.hpp"

namespace ordeal::checkers {

/// Builds a history of read-write register transactions for formats that record only the order
/// within each session. The history has no real-time order.
class RegisterTransactions {
 public:
  /// `bytes` is the input size, used to reserve memory.
  explicit RegisterTransactions(std::uint64_t bytes = 0);

  ValuePool& values() { return micro_.pool; }
  /// Converts an unsigned number to a Value. A number too large for int64, typically a hash,
  /// becomes a string of digits.
  Value number(std::uint64_t number);
  /// Returns the session called `name`, or session 0 if the name is empty.
  Value session_called(std::string_view name);

  /// Adds a read or write to the open transaction. A nil value denotes the initial value.
  void add(bool is_read, Value key, Value value) { done_.push_back(part(is_read, key, value)); }
  /// Adds a write that failed even if its transaction commits. It is attributed to a separate
  /// failed transaction, so reading it is an aborted read (G1a).
  void add_failed_write(Value key, Value value) { failed_.push_back(part(false, key, value)); }
  /// Ends the open transaction, unless it is empty. If `commits` is false, its writes have failed
  /// and its reads are ignored.
  void end(Value session, bool commits = true);

  /// For formats that interleave sessions: part() builds a read or write, and add_complete() adds a
  /// complete transaction and clears `parts`.
  Value part(bool is_read, Value key, Value value) {
    return micro_.read_or_write(is_read, key, value);
  }
  void add_complete(Value session, bool commits, std::vector<Value>& parts);

  /// Returns the history. `initial` is the initial value of every register.
  HistoryFile finish(Value initial = Value::nil());

 private:
  HistoryBuilder builder_;
  MicroOperations micro_{builder_.values()};
  std::vector<Value> done_, failed_;
};

}  // namespace ordeal::checkers
