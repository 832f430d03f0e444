#pragma once

#include <cstdint>

#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// Selects the reads that may reveal a register's initial value.
enum class FirstReads : std::uint8_t {
  /// Reads that began before any write to their key completed.
  before_any_write,
  /// Like `before_any_write`, but the value read must be 0 (the usual default) or a value that no
  /// operation writes to the key.
  never_written,
  /// All reads of a value that no operation writes to the key. Even a late read qualifies, because
  /// a stale read may still return the initial value.
  all,
};

/// Infers the initial values that a history file does not state, and stores them in
/// History::initial_values(). Returns the number of keys whose initial value was set. All other
/// keys keep their current initial value.
///
/// A value that was read from a key before any write of that value began is the key's initial
/// value, provided that the key has exactly one such value and that no read of the key returned
/// nil. The initial value of a counter is the value read before any add.
///
///   c0: read a -> 17, write a = 3, read a -> 3        the initial value of a is 17
///   c0: read a -> 17 while c1's write of 17 fails     a dirty read, not an initial value
///
/// The result is a guess, because a store that invents a value produces the same history. A caller
/// must not report a history as valid based on this guess unless the user asked for it.
///
/// Supports histories of registers (read, write and cas), of counters, and of transactions that
/// read and write registers. Takes O(n log n) time, or a single pass if there is nothing to infer.
std::size_t find_initial_values(History& history, FirstReads reads);

}  // namespace ordeal::checkers
