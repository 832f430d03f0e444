#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checkers/linearizability/search.hpp"

namespace ordeal::checkers {

// Decides linearizability for objects whose reads identify the writes that they observed, using
// zones (Gibbons and Korach 1997). Registers, lists, sets and strings differ only in how
// reads identify writes. For example, in the sequence write 1, write 2, read -> 1, the zone of 1
// contains the zone of 2, so the history is invalid.
//
// A *chain* consists of the initial state or a write that replaces the entire state, plus the
// operations that build on it. Chains cannot interleave. A chain is a sequence of *blocks*, each of
// whose operations may be ordered freely: a write, its reads, a cas that replaces it, its reads,
// and so on. A chain must start by the earliest completion of its operations and last until their
// latest invocation, and these two events bound its *zone*. If any order of the chains respects
// real time, then so does the order by the earlier of the two events. The algorithm is exact and
// takes O(n log n) time.

/// The chain and block of an operation. A chain's id is 1 + the position of its first write.
struct ZonePosition {
  static constexpr std::uint32_t kInitialChain = 0;

  /// `kNoOperationId` if the operation is optional and omitted.
  std::uint32_t chain = kNoOperationId;
  std::uint32_t block = 0;
  std::uint32_t shown_by = kNoOperationId;  ///< position of an operation that proves this placement
};

/// The positions of a chain's first operation to complete and last operation to be invoked.
struct Zone {
  std::uint32_t first_to_end = kNoOperationId;
  std::uint32_t last_to_begin = kNoOperationId;
};

/// The reason that no order exists: `earlier` must be ordered first, but `later` completed before
/// `earlier` was invoked. If they are in different chains, then either each chain must start before
/// the other ends, or `earlier` is in the initial chain.
struct ZoneConflict {
  std::uint32_t earlier = 0;
  std::uint32_t later = 0;
  Zone of_earlier;
  Zone of_later;
};

/// Stores a linearization in `order` and returns nullopt, or returns a conflict if there is none.
/// REQUIRES: `zone_positions` has an entry for each position of the task.
std::optional<ZoneConflict> order_zones(const SearchTask& task,
                                        std::span<const ZonePosition> zone_positions,
                                        std::vector<OperationId>& order);

/// Like order_zones(), but returns the result as a SearchOutcome.
SearchOutcome decide_by_zones(const SearchTask& task, std::span<const ZonePosition> zone_positions);

/// Returns an invalid outcome whose suspects are these positions and the operations that prove
/// their placement.
SearchOutcome refuted_at(const SearchTask& task, std::span<const ZonePosition> zone_positions,
                         std::span<const std::uint32_t> positions);

}  // namespace ordeal::checkers
