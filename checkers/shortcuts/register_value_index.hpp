#pragma once

#include <cstdint>
#include <vector>

#include "checkers/linearizability/frontier.hpp"

namespace ordeal::checkers::shortcuts {

/// An index of the operations that observe and write each value of a register, used for lookahead
/// during the linearizability search. Values are identified by ids, with 0 for the initial value.
/// Entries and ranks are those of the `Frontier`.
/// REQUIRES: the frontier outlives this object.
class RegisterValueIndex {
 public:
  /// How an operation uses the register: it observes a value (`sees`), observes that the value
  /// differs from the expected one (`sees_another`, a failed cas), writes (`writes`), or observes
  /// and writes (`replaces`, a cas).
  enum class Kind : std::uint8_t { sees, sees_another, writes, replaces };

  /// One operation, with the ids of the values that it observes (`seen`) and writes (`made`).
  struct Entry {
    Kind kind = Kind::sees;
    std::uint32_t seen = kNoOperationId;  ///< for `sees_another`, the value that was not found
    std::uint32_t made = kNoOperationId;

    bool writes() const { return kind == Kind::writes; }
    bool changes() const { return writes() || kind == Kind::replaces; }
    bool sees(std::uint32_t value) const {
      return !writes() && (seen == value) == (kind != Kind::sees_another);
    }
    friend bool operator==(const Entry&, const Entry&) = default;
  };

  /// The query methods add the number of operations that they visit to `visit_count`.
  RegisterValueIndex(const SearchTask& task, const Frontier& frontier, std::uint64_t& visit_count);

  const Entry& operator[](std::uint32_t entry) const { return entries_[entry]; }
  /// Returns true if any operation is of kind `sees_another`.
  bool has_failed_cas() const { return has_failed_cas_; }

  /// Returns the first rank at or after `from` that observes `value` and is not yet linearized, or
  /// `kNoOperationId` if there is none.
  std::uint32_t next_observer(std::uint32_t value, std::uint32_t from) const;

  /// Returns true if an operation other than `but`, invoked before event `before`, can still write
  /// `value`.
  bool may_be_rewritten(std::uint32_t value, EventNumber before,
                        std::uint32_t but = kNoOperationId) const;

  /// Returns true if every operation that can observe `write` can do so now. `seen_by` is the first
  /// of these observers to complete. This holds if no other write can be the source of `seen_by`,
  /// and another write separates it from all observers that are invoked later.
  bool is_seen_by_all_now(std::uint32_t write, std::uint32_t seen_by) const;

 private:
  struct Observer {
    std::uint32_t rank = 0;
    EventNumber begins_from_here = kNever;  // earliest invocation of this or a later observer
  };

  struct ValueWriter {
    EventNumber invoked = 0;
    std::uint32_t entry = 0;
    std::uint32_t highest_so_far = 0;  // highest entry of this or an earlier writer
  };

  struct OfValue {
    std::vector<Observer> observers;         // required operations only, sorted by rank
    std::vector<ValueWriter> value_writers;  // writers of the value, sorted by invocation
    bool is_replaced = false;                // some cas expects this value
  };

  void list_by_value();

  const Frontier& frontier_;
  std::uint64_t& visit_count_;
  std::vector<Entry> entries_;
  std::vector<OfValue> values_;
  // By index in invocation order: the earliest completion of a write at or after that index.
  std::vector<EventNumber> soonest_write_;
  bool has_failed_cas_ = false;
};

}  // namespace ordeal::checkers::shortcuts
