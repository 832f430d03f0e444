#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "checkers/linearizability/search.hpp"

namespace ordeal::checkers {

// Orders the operations of an object whose reads tell the writes that they saw (Gibbons and Korach
// 1997, section 4: zones). Registers, lists, sets and strings differ only in how they tell.
//   write 1, write 2, read -> 1, one after the other: the zone of 1 contains that of 2: invalid.
//
// A *chain* is a write that replaces everything, or the initial state, with the operations that
// build on it. Chains do not interleave. A chain is a sequence of *blocks*, and the operations of
// a block can come in any order: a write, its reads, a cas that replaces it, its reads, and so on.
// A chain must begin by the first completion of its operations, and last until their last
// invocation: these two events are its *zone*. If any order of the chains keeps real time, then the
// order by the earlier of the two events does. Exact, O(n log n).

// Where an operation belongs. A chain is named by 1 + the position of its first write.
struct ZonePlace {
  static constexpr std::uint32_t kInitialChain = 0;

  std::uint32_t chain = kNobody;  // kNobody: the operation is optional, and left out
  std::uint32_t block = 0;
  std::uint32_t shown_by = kNobody;  // the position of an operation that proves this place
};

// The positions of the operations of a chain that complete first, and that are invoked last.
struct Zone {
  std::uint32_t first_to_end = kNobody;
  std::uint32_t last_to_begin = kNobody;
};

// Why there is no order: `later` completed before `earlier` was invoked. If they are of two chains,
// each of the two must begin before the other ends; or that of `earlier` is the initial chain.
struct ZoneConflict {
  std::uint32_t earlier = 0;
  std::uint32_t later = 0;
  Zone of_earlier;
  Zone of_later;
};

// Fills `order`, or returns a conflict. Requires: a place for each position of the task.
std::optional<ZoneConflict> order_zones(const SearchTask& task, std::span<const ZonePlace> places,
                                        std::vector<OperationId>& order);

// The same as a verdict.
SearchOutcome decide_by_zones(const SearchTask& task, std::span<const ZonePlace> places);

// The outcome "invalid": the suspects are these positions, and those that prove their places.
SearchOutcome refuted_at(const SearchTask& task, std::span<const ZonePlace> places,
                         std::span<const std::uint32_t> positions);

}  // namespace ordeal::checkers
