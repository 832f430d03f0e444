#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "checkers/formats/micro_operations.hpp"

namespace ordeal::checkers {

// Builds a history of transactions on registers, for formats that only tell what each session did,
// one thing after the other. The history has no real-time order.
class RegisterTransactions {
 public:
  // The size of the input tells how much memory to reserve.
  explicit RegisterTransactions(std::uint64_t bytes = 0);

  ValuePool& values() { return micro_.pool; }
  // An unsigned number. One that is too large for an integer, mostly a hash, is named by its
  // digits.
  Value number(std::uint64_t number);
  // A session with this name; session 0 if the name is empty.
  Value session_called(std::string_view name);

  // Adds a read or a write to the open transaction. The value nil is the initial one.
  void add(bool is_read, Value key, Value value) { done_.push_back(part(is_read, key, value)); }
  // Adds a write that failed, even if the transaction does not. It counts as the write of another
  // transaction that failed, so a read of it is an aborted read.
  void add_failed_write(Value key, Value value) { failed_.push_back(part(false, key, value)); }
  // Ends the open transaction, if it did anything. Unless it commits, its writes have failed, and
  // its reads do not count.
  void end(Value session, bool commits = true);

  // For formats that mix the transactions of sessions: makes a read or a write; adds a whole
  // transaction, and empties `parts`.
  Value part(bool is_read, Value key, Value value) {
    return micro_.read_or_write(is_read, key, value);
  }
  void add_whole(Value session, bool commits, std::vector<Value>& parts);

  // `initial` is what every register holds at first.
  HistoryFile finish(Value initial = Value::nil());

 private:
  HistoryBuilder builder_;
  MicroOperations micro_{builder_.values()};
  std::vector<Value> done_, failed_;
};

}  // namespace ordeal::checkers
