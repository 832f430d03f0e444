#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/options/semantics.hpp"
#include "checkers/verify/order_checks.hpp"

namespace ordeal::checkers {

/// A single read, write or append of one key.
struct KeyAccess {
  bool writes = false;  ///< true for a write or an append
  Value key;
  Value value;  ///< the value written or read
  /// True for a read that does not observe its transaction's earlier write to the key.
  bool misses_own = false;
  std::size_t own = 0;  ///< number of the reader's own appends at the end of the list
};

/// Lists the reads and writes ("steps") of each operation of a history, and finds the writes that
/// each read may have observed (its "sources"). A register read or write is one step, a cas is two,
/// and a transaction has one step per micro-operation. The certificate verifier uses this class
/// instead of the checkers' tables, so that a bug in those cannot affect both.
class AccessTable {
 public:
  enum class Kind { registers, transactions, list_transactions };

  /// REQUIRES: `history` outlives this object.
  AccessTable(const History& history, Semantics switches, Kind kind);
  /// Constructs the table of `subhistory`, which was extracted from the register history of `full`.
  /// All its operations count as having taken effect. `sources` gives the sources of reads
  /// (`kNoWriter` for the initial value), and reads without an entry are ignored.
  AccessTable(const History& subhistory, const AccessTable& full,
              std::map<OperationId, OperationId> sources);
  /// Sets the assumed sources of register reads that have several possible sources.
  void assume_sources(const std::vector<std::pair<OperationId, OperationId>>& sources) {
    sources_ = {sources.begin(), sources.end()};
  }

  const History& history() const { return history_; }
  Value initial_of(Value key) const { return switches_.initial_of(key); }
  bool are_lists() const { return kind_ == Kind::list_transactions; }
  /// Returns true if every isolation level must respect process order and the order of a
  /// transaction's reads.
  bool sessions_apply_to_all_levels() const {
    return !are_lists() && switches_.sessions == Sessions::bind_every_level;
  }
  OperationId size() const { return static_cast<OperationId>(history_.operations().size()); }
  const Operation& operation(OperationId id) const { return history_.operation(id); }
  std::size_t process_of(OperationId id) const {
    return static_cast<std::size_t>(operation(id).process);
  }
  bool is_subhistory() const { return is_subhistory_; }
  /// Applies to each key separately.
  bool writes_follow_reads() const { return switches_.wfr_keys == KeyAssumption::yes; }
  bool has_supported_operations() const;  ///< true if every operation matches the `Kind`
  bool never_happened(OperationId id) const;
  /// Returns true if the operation is ok, or is indeterminate and was observed by an operation that
  /// took effect. Takes O(n) time for an indeterminate operation.
  bool happened(OperationId id) const {
    std::set<OperationId> visited;
    return is_seen_by_any(id, visited);
  }

  /// Returns how often each operation must appear in an order: `count` times if it took effect.
  std::vector<OccurrenceCount> occurrences(std::size_t count) const;

  /// Returns the steps of operation `id`. Reads are included only if their result is known.
  std::span<const KeyAccess> steps(OperationId id) const {
    return std::span(all_).subspan(first_[id], first_[id + std::size_t{1}] - first_[id]);
  }
  std::vector<KeyAccess> writes(OperationId id) const { return steps(id, true); }
  std::vector<KeyAccess> reads(OperationId id) const { return steps(id, false); }
  /// Returns the external reads, which observe other operations' writes: all list reads, and
  /// register reads that precede the operation's own write to the key.
  std::vector<KeyAccess> external_reads(OperationId id) const;
  std::span<const Value> elements(Value list) const;
  /// Returns true if `read` returned `value` or, for lists, a list that contains it.
  bool sees(const KeyAccess& read, Value value) const;
  bool has_duplicate_element(
      const KeyAccess& read) const;  ///< true if a list has a duplicate element
  /// Returns the writers of the values that `read` observed, in order; the last is its source.
  /// Returns an empty vector for the initial version, and nullopt if a writer is unknown or the
  /// read is an intermediate read.
  std::optional<std::vector<OperationId>> sources(const KeyAccess& read) const;
  /// Returns the elements of a list read without the reader's own appends.
  std::span<const Value> external_elements(const KeyAccess& read) const {
    const auto list = elements(read.value);
    return list.first(list.size() - read.own);
  }

  /// Returns all operations that wrote or tried to write `value` to `key`, once per write.
  std::vector<OperationId> writers(Value key, Value value) const;
  /// For transactions: returns the only possible writer of `value`, or `kNoWriter` for the initial
  /// value. Returns nullopt if there are several writers or none.
  std::optional<OperationId> writer(Value key, Value value) const;
  /// For registers: returns all possible sources of `read`, regardless of real time, with
  /// `kNoWriter` for the initial value. A later write by the reading process is included only if
  /// there is no other source.
  std::vector<OperationId> candidates(OperationId reader, const KeyAccess& read) const;
  /// Returns the assumed source of `read` if one was set, and otherwise its only possible source.
  /// Returns nullopt if the assumed source is impossible or the source is not unique.
  std::optional<OperationId> source(OperationId reader, const KeyAccess& read) const;
  std::optional<Value> last_write(OperationId id, Value key) const;
  bool writes_key(OperationId id, Value key) const { return last_write(id, key).has_value(); }
  /// Returns true if `read` returned the initial value and no operation can have written that
  /// value.
  bool is_initial(const KeyAccess& read) const;

 private:
  struct Written {
    Value key;
    Value value;
    OperationId id;
    friend auto operator<=>(const Written&, const Written&) = default;
  };
  bool is_seen_by_any(OperationId id, std::set<OperationId>& visited) const;
  std::vector<KeyAccess> steps(OperationId id, bool want_writes) const;
  const std::vector<Written>& written() const;  // sorted; built on first use
  void build_steps();
  void add_steps(OperationId id);
  void annotate_own_writes(std::span<KeyAccess> all) const;

  const History& history_;
  Semantics switches_;
  Kind kind_;
  bool is_subhistory_ = false;
  std::vector<KeyAccess> all_;            // the steps of all operations, concatenated
  std::vector<std::size_t> first_ = {0};  // by operation: offset into `all_`, then the end
  mutable std::optional<std::vector<Written>> written_;
  std::map<OperationId, OperationId> sources_;  // assumed sources of register reads
};

}  // namespace ordeal::checkers
