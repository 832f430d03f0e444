#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checkers/linearizability/search.hpp"

namespace ordeal::checkers {

/// Tracks which operations the linearizability search (search.hpp) has linearized so far, and which
/// may come next. An operation is *required* if it must take effect (it completed ok), and
/// *optional* if it is indeterminate (info).
///
/// The *rank* of a required operation is its index in completion order. At any point, all ranks
/// below some rank r are linearized and r is not. A higher rank can be linearized only if it was
/// invoked before r completed, so that it overlaps r. The set is therefore described by r and one
/// bit per *slot*. Overlapping operations get different slots, and slots are reused as in register
/// allocation, so five clients need five bits regardless of the history's length. (Searches that
/// copy one bit per operation at every step need quadratic memory.) Optional operations never
/// complete and get one bit each.
///
/// For example, if a spans events 0 to 2, b 1 to 4 and c 3 to 5, their ranks are 0, 1 and 2, and a
/// and c can share a slot.
///
/// An *entry* is either a rank or required_count() plus the index of an optional operation.
/// REQUIRES: each entry is taken only when real-time order allows it.
class Frontier {
 public:
  explicit Frontier(const SearchTask& task);

  const Participant& operator[](std::uint32_t entry) const { return entries_[entry]; }
  std::uint32_t size() const { return static_cast<std::uint32_t>(entries_.size()); }
  std::uint32_t required_count() const { return required_count_; }
  std::uint32_t slot_count() const { return static_cast<std::uint32_t>(slot_rank_.size()); }
  /// Returns the ranks in invocation order.
  std::span<const std::uint32_t> by_invocation() const { return by_invocation_; }

  /// Returns the lowest rank that is not yet linearized.
  std::uint32_t rank() const { return rank_; }
  bool is_done() const { return rank_ == required_count_; }
  /// Return the bit sets of the linearized operations: one bit per slot for the required operations
  /// above rank(), and one bit per optional operation.
  std::span<const std::uint64_t> taken() const { return taken_; }
  std::span<const std::uint64_t> used() const { return used_; }

  /// Returns the rank in this slot if real-time order allows it to be linearized next, or
  /// kNoOperationId.
  std::uint32_t candidate_in(std::uint32_t slot) const {
    return test(taken_, slot) ? kNoOperationId : slot_rank_[slot];
  }

  bool is_linearized(std::uint32_t rank) const {
    return rank < rank_ || (slot_rank_[slots_[rank]] == rank && test(taken_, slots_[rank]));
  }

  /// Calls visit(rank), in slot order, for each required operation that can be linearized next.
  template <class Visit>
  void for_each_candidate(const Visit& visit) const {
    for (std::uint32_t slot = 0; slot < slot_count(); ++slot) {
      if (const std::uint32_t rank = candidate_in(slot); rank != kNoOperationId) visit(rank);
    }
  }

  /// Calls visit(entry) for each optional operation that can be linearized next. Identical
  /// operations are interchangeable, so only the earliest unused one is visited: n crashed writes
  /// of 1 give n choices instead of 2^n.
  template <class Visit>
  void for_each_optional(const Visit& visit) const {
    const EventNumber deadline = is_done() ? kNever : entries_[rank_].completed;
    for (std::uint32_t at = 0; at < previous_identical_.size(); ++at) {
      if (entries_[required_count_ + at].invoked > deadline) return;
      const bool has_unused_predecessor =
          previous_identical_[at] != kNoOperationId && !test(used_, previous_identical_[at]);
      if (!test(used_, at) && !has_unused_predecessor) visit(required_count_ + at);
    }
  }

  /// Calls try_take(rank) for each candidate, and repeats while rank() advances. `try_take` may
  /// call take(). Returns the number of passes.
  template <class TryTake>
  std::uint32_t linearize_greedily(const TryTake& try_take) {
    std::uint32_t passes = 0;
    for (std::uint32_t before = kNoOperationId; before != rank_ && !is_done(); ++passes) {
      before = rank_;
      for_each_candidate(try_take);
    }
    return passes;
  }

  /// Marks `entry` as linearized.
  void take(std::uint32_t entry);
  /// Undoes take().
  /// REQUIRES: `entry` is the most recently taken entry.
  void undo(std::uint32_t entry);

 private:
  static bool test(const std::vector<std::uint64_t>& bits, std::uint32_t at) {
    return ((bits[at / 64] >> (at % 64)) & 1) != 0;
  }

  void assign_slots();
  void link_identical_operations(const SearchTask& task);
  void update_slots(bool fill);

  std::vector<Participant> entries_;
  std::uint32_t required_count_ = 0;
  std::vector<std::uint32_t> by_invocation_;
  // per rank: index in by_invocation_ of the first operation that it admits
  std::vector<std::uint32_t> first_admitted_;
  std::vector<std::uint32_t> slots_;  // by rank
  // per optional operation: the previous identical one, or kNoOperationId
  std::vector<std::uint32_t> previous_identical_;

  std::vector<std::uint64_t> taken_;      // per slot: above rank_ and linearized
  std::vector<std::uint64_t> used_;       // per optional operation: linearized
  std::vector<std::uint32_t> slot_rank_;  // per slot: its rank, which overlaps rank_
  std::uint32_t rank_ = 0;
};

}  // namespace ordeal::checkers
