#pragma once

#include <cstdint>
#include <vector>

#include "checkers/linearizability/frontier.hpp"

namespace ordeal::checkers::shortcuts {

// Which operations of a register observe and write each value, so that a search can look ahead.
// Values are numbered, the initial one with 0; entries and ranks are those of the frontier.
// Requires: the frontier outlives this.
class RegisterUses {
 public:
  enum class Kind : std::uint8_t { kSees, kSeesAnother, kWrites, kReplaces };

  struct Entry {
    Kind kind = Kind::kSees;
    std::uint32_t seen = kNobody;  // for kSeesAnother: the value that it did not find
    std::uint32_t made = kNobody;

    bool writes() const { return kind == Kind::kWrites; }
    bool changes() const { return writes() || kind == Kind::kReplaces; }
    bool sees(std::uint32_t value) const {
      return !writes() && (seen == value) == (kind != Kind::kSeesAnother);
    }
    friend bool operator==(const Entry&, const Entry&) = default;
  };

  // Adds the number of operations that its functions visit to `looks`.
  RegisterUses(const SearchTask& task, const Frontier& frontier, std::uint64_t& looks);

  const Entry& operator[](std::uint32_t entry) const { return entries_[entry]; }
  // Whether some operation only observes that the value is another one.
  bool sees_otherwise() const { return sees_otherwise_; }

  // The first rank, from this one on, that observes the value and has not taken effect; or kNobody.
  std::uint32_t next_observer(std::uint32_t value, std::uint32_t from) const;

  // Whether an operation other than `but`, invoked before the event, can still write the value.
  bool may_come_again(std::uint32_t value, EventNumber before, std::uint32_t but = kNobody) const;

  // Whether every operation that can observe this write can do so now. `seen_by` is the first of
  // them to complete. True if no other write can be its source, and another write comes between it
  // and all observers that begin later.
  bool is_seen_by_all_now(std::uint32_t write, std::uint32_t seen_by) const;

 private:
  struct Observer {
    std::uint32_t rank = 0;
    EventNumber begins_from_here = kNever;  // the earliest invocation from this one on
  };

  struct Maker {
    EventNumber invoked = 0;
    std::uint32_t entry = 0;
    std::uint32_t highest_so_far = 0;  // of the entries up to this one
  };

  struct OfValue {
    std::vector<Observer> observers;  // the required ones, by rank
    std::vector<Maker> makers;        // by invocation
    bool is_replaced = false;         // some cas expects it
  };

  void list_by_value();

  const Frontier& frontier_;
  std::uint64_t& looks_;
  std::vector<Entry> entries_;
  std::vector<OfValue> values_;
  std::vector<EventNumber> soonest_write_;  // by arrival: the first to complete from there on
  bool sees_otherwise_ = false;
};

}  // namespace ordeal::checkers::shortcuts
