#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checkers/shortcuts/presence_intervals.hpp"

namespace ordeal::checkers::shortcuts {

/// The strategy for a take (dequeue) that must complete while no copy of its value is in the
/// priority queue. A put is an enqueue.
/// - `put_sooner`: use a pending put.
/// - `take_later`: use the copy of an earlier take that can still be delayed.
/// - `relaxed`: let both takes have that copy (a relaxation).
enum class PairingStrategy : std::uint8_t { put_sooner, take_later, relaxed };

/// The result of `pair_takes()`.
struct Pairs {
  std::vector<PresenceInterval> presences;
  bool has_all_puts = true;  ///< false if some take has no possible put
  bool has_guessed = false;  ///< a choice was made that may affect the verdict
};

/// Pairs the puts and takes of one priority queue value so that the value is in the queue as
/// briefly as possible. `cover` holds the gaps covered by smaller values; a take can be linearized
/// only in an open gap. Takes O(n log n) time.
///
/// For example, given sequential puts a and b followed by takes c and d, c is paired with a and d
/// with b.
///
/// A put is delayed until its completion, and is taken immediately if a take is pending then. A
/// take removes a copy that is in the queue, or waits until a put or the take itself completes.
/// Among pending operations, the first to complete goes first. With `relaxed`, no value stays
/// longer than in any legal order, so an invalid verdict under that strategy is definitive.
///
/// REQUIRES: `puts` and `takes` are sorted by invocation.
Pairs pair_takes(const ContainerOperations& container, std::span<const PointInterval> puts,
                 std::span<const PointInterval> takes, CoveredGaps& cover,
                 PairingStrategy strategy);

}  // namespace ordeal::checkers::shortcuts
