#pragma once

#include <cstdint>

#include "checkers/history/history.hpp"

namespace ordeal::checkers {

// Selects the reads that may reveal a register's initial value.
enum class FirstReads : std::uint8_t {
  kBeforeAnyWrite,  // reads that began before any write of their key completed
  kNeverWritten,    // the same, but only of 0, the usual default, or a value that is never written
  kAll,             // any read of a value that is never written: a stale read may show it late
};

// Infers initial values that the recorder did not write down: a value that was read from a key
// before any write of it began is its initial value. There must be one such value for the
// key, and no read that found nothing. Sets History::initial_values(), and returns for how many
// keys.
//
//   c0: read a -> 17, write a = 3, read a -> 3        a held 17
//   c0: read a -> 17 while c1's write of 17 fails     that is no initial value but a dirty read
//
// The result is a guess, since a store that invents a value gives the same history. A caller must
// not report a history as valid on the strength of it, unless the user asked for the guess.
//
// The initial value of a counter is the value read before any add.
//
// For histories of read, write and cas, of counters, and of transactions that read and write. All
// other keys keep the value that they have. O(n log n), and one pass if there is nothing to find.
std::size_t find_initial_values(History& history, FirstReads reads);

}  // namespace ordeal::checkers
