#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "checkers/linearizability/search.hpp"

namespace ordeal::checkers {

// The operations of one object that have taken effect at some point of a search in real time.
//   a: events 0 and 2, b: 1 and 4, c: 3 and 5. Ranks 0, 1, 2; a and c can share a slot.
//
// The *rank* of a required operation is its place in the order of completion. At any point of a
// search, all ranks below some rank have taken effect, that rank has not, and of the higher ones
// only those invoked before its completion can have: they overlap it. So one rank and one bit per
// *slot* describe what has taken effect. Operations that overlap have different slots, and slots
// are reused like registers: five clients need five bits, however long the history. (Other searches
// copy one bit per operation at every step, which makes their memory quadratic.) Optional
// operations never complete and have one bit each.
//
// An *entry* is a rank, or required_count() + the number of an optional operation. Requires: real
// time allows each entry when it is taken.
class Frontier {
 public:
  explicit Frontier(const SearchTask& task);

  const Participant& operator[](std::uint32_t entry) const { return entries_[entry]; }
  std::uint32_t size() const { return static_cast<std::uint32_t>(entries_.size()); }
  std::uint32_t required_count() const { return required_count_; }
  std::uint32_t slot_count() const { return static_cast<std::uint32_t>(occupant_.size()); }
  // The ranks in order of invocation.
  std::span<const std::uint32_t> arrivals() const { return arrivals_; }

  // The lowest rank that has not taken effect.
  std::uint32_t rank() const { return rank_; }
  bool is_done() const { return rank_ == required_count_; }
  std::span<const std::uint64_t> taken() const { return taken_; }
  std::span<const std::uint64_t> used() const { return used_; }

  // The required operation in this slot, if it can come next by real time; else kNobody.
  std::uint32_t waiting_in(std::uint32_t slot) const {
    return test(taken_, slot) ? kNobody : occupant_[slot];
  }

  bool has_taken(std::uint32_t rank) const {
    return rank < rank_ || (occupant_[slots_[rank]] == rank && test(taken_, slots_[rank]));
  }

  // Calls visit(rank) for the required operations that can come next, by slot.
  template <class Visit>
  void each_waiting(const Visit& visit) const {
    for (std::uint32_t slot = 0; slot < slot_count(); ++slot) {
      if (const std::uint32_t rank = waiting_in(slot); rank != kNobody) visit(rank);
    }
  }

  // Calls visit(entry) for the optional operations that can come next. Identical ones are
  // interchangeable, so only the earliest counts: n crashed writes of 1 are n choices, not 2^n.
  template <class Visit>
  void each_optional(const Visit& visit) const {
    const EventNumber deadline = is_done() ? kNever : entries_[rank_].completed;
    for (std::uint32_t at = 0; at < earlier_twin_.size(); ++at) {
      if (entries_[required_count_ + at].invoked > deadline) return;
      const bool waits_for_twin = earlier_twin_[at] != kNobody && !test(used_, earlier_twin_[at]);
      if (!test(used_, at) && !waits_for_twin) visit(required_count_ + at);
    }
  }

  // Calls try_take(rank) for the waiting operations, and again while new ones arrive. Returns the
  // number of passes.
  template <class TryTake>
  std::uint32_t take_greedily(const TryTake& try_take) {
    std::uint32_t passes = 0;
    for (std::uint32_t before = kNobody; before != rank_ && !is_done(); ++passes) {
      before = rank_;
      each_waiting(try_take);
    }
    return passes;
  }

  void take(std::uint32_t entry);
  // Requires: the entry is the latest that was taken.
  void take_back(std::uint32_t entry);

 private:
  static bool test(const std::vector<std::uint64_t>& bits, std::uint32_t at) {
    return ((bits[at / 64] >> (at % 64)) & 1) != 0;
  }

  void assign_slots();
  void find_twins(const SearchTask& task);
  void seat_arrivals(bool are_there);

  std::vector<Participant> entries_;
  std::uint32_t required_count_ = 0;
  std::vector<std::uint32_t> arrivals_;
  std::vector<std::uint32_t> arrived_;       // by rank: the first arrival that waits for this rank
  std::vector<std::uint32_t> slots_;         // by rank
  std::vector<std::uint32_t> earlier_twin_;  // by optional: the latest equal one before, or kNobody

  std::vector<std::uint64_t> taken_;     // by slot: beyond rank_, and has taken effect
  std::vector<std::uint64_t> used_;      // by optional operation: has taken effect
  std::vector<std::uint32_t> occupant_;  // by slot: the rank in it, which overlaps rank_
  std::uint32_t rank_ = 0;
};

}  // namespace ordeal::checkers
