#pragma once
// Defines a transaction's input and its logic. Both the set of locks and the effects are pure
// functions, so every scheduler that evaluates a transaction on the same values agrees on them.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "protocols/api/operation.hpp"
#include "sim/core/described.hpp"

namespace ordeal::protocols::calvin {

/// The value of a key: empty if the key is unset, one element for a register or an account, and any
/// number of elements for a list.
using Value = std::vector<std::int64_t>;
using Values = std::map<std::string, Value>;

/// The input of a transaction. It names every key that the transaction accesses.
struct Transaction {
  std::vector<MicroOperation> parts;
  /// The results of the reconnaissance reads from which the client derived `parts` and `moves`. The
  /// transaction aborts unless these keys still have these values at its log position.
  Values expected = {};
  /// Records that move to another key after `parts` have run, from the old key to the new one.
  std::map<std::string, std::string> moves = {};
};
BOOST_DESCRIBE_STRUCT(Transaction, (), (parts, expected, moves))

struct Effects {
  bool is_stale = false;               ///< a key does not have its expected value
  std::vector<std::string> overdrawn;  ///< accounts whose balance would be negative
  std::vector<Value> reads;            ///< one per part; empty unless it is a read
  Values writes;                       ///< to be applied only if the transaction commits
};

/// Returns the keys that `transaction` accesses, each with true if it may be written.
std::map<std::string, bool> lock_set(const Transaction& transaction);

/// Returns the keys that every participant must read, because the decision to commit or the new
/// value of another key depends on them.
std::set<std::string> shared_reads(const Transaction& transaction);

/// Runs `transaction` on `values`, in which a missing key is unset. If `values` has the shared
/// reads and the keys of one partition, the effects are correct for that partition.
Effects evaluate(const Transaction& transaction, Values values);

}  // namespace ordeal::protocols::calvin
