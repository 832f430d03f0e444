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
#include "checkers/verify/plain_order.hpp"

namespace ordeal::checkers {

// A single read, write or append of one key.
struct PlainStep {
  bool writes = false;  // true for a write or an append
  Value key;
  Value value;  // the value written or read
  // True for a read that does not observe its transaction's earlier write to the key.
  bool misses_own = false;
  std::size_t own = 0;  // number of the reader's own appends at the end of the list
};

// The verifier's own decomposition of operations into steps on registers and lists, independent of
// the checker's. A register read or write is one step, a cas is two, and a transaction has one step
// per micro-operation.
class PlainSteps {
 public:
  enum class Kind { kRegisters, kTransactions, kListTransactions };

  // REQUIRES: `history` outlives this object.
  PlainSteps(const History& history, Semantics switches, Kind kind);
  // Constructs the steps of `alone`, a sub-history that has been extracted as a history of its own.
  // All its operations count as having taken effect, and a read counts only if its source is known
  // and in the sub-history. Any valid order of the full history thus restricts to a valid order of
  // the sub-history.
  // REQUIRES: `part` lists the ids that the operations of `alone` have in `whole`.
  PlainSteps(const History& alone, const PlainSteps& whole, const std::vector<OperationId>& part);
  // Like the constructor above, but for registers with given `sources` of reads (`kNoOne` for the
  // initial value). Reads without an entry are ignored.
  PlainSteps(const History& alone, const PlainSteps& whole,
             std::map<OperationId, OperationId> sources);
  // Sets the assumed sources of register reads that have several possible sources.
  void suppose(const std::vector<std::pair<OperationId, OperationId>>& sources) {
    sources_ = {sources.begin(), sources.end()};
  }

  const History& history() const { return history_; }
  Value initial_of(Value key) const { return switches_.initial_of(key); }
  bool are_lists() const { return kind_ == Kind::kListTransactions; }
  // Returns true if every isolation level must respect process order and the order of a
  // transaction's reads.
  bool bind_every_level() const {
    return !are_lists() && switches_.sessions == Sessions::kBindEveryLevel;
  }
  OperationId size() const { return static_cast<OperationId>(history_.operations().size()); }
  const Operation& operation(OperationId id) const { return history_.operation(id); }
  std::size_t process_of(OperationId id) const {
    return static_cast<std::size_t>(operation(id).process);
  }
  bool is_part() const { return is_part_; }
  bool writes_follow_reads() const { return switches_.wfr_keys == Assumed::kYes; }  // per key
  bool are_known() const;  // true if every operation matches the `Kind`
  bool never_happened(OperationId id) const;
  // Returns true if the operation is ok, or is indeterminate and was observed by an operation that
  // took effect. Takes O(n) time for an indeterminate operation.
  bool happened(OperationId id) const {
    std::set<OperationId> asked;
    return is_seen_by_any(id, asked);
  }

  // Returns how often each operation must appear in an order: `count` times if it took effect.
  std::vector<OccurrenceCount> turns(std::size_t count) const;

  // Returns the steps of operation `id`. Reads are included only if their result is known.
  std::span<const PlainStep> steps(OperationId id) const {
    return std::span(all_).subspan(first_[id], first_[id + std::size_t{1}] - first_[id]);
  }
  std::vector<PlainStep> writes(OperationId id) const { return steps(id, true); }
  std::vector<PlainStep> reads(OperationId id) const { return steps(id, false); }
  // Returns the external reads, which observe other operations' writes: all list reads, and
  // register reads that precede the operation's own write to the key.
  std::vector<PlainStep> reads_of_others(OperationId id) const;
  std::span<const Value> elements(Value list) const;
  // Returns true if `read` returned `value` or, for lists, a list that contains it.
  bool sees(const PlainStep& read, Value value) const;
  bool shows_twice(const PlainStep& read) const;  // true if a list has a duplicate element
  // Returns the writers of the values that `read` observed, in order; the last is its source.
  // Returns an empty vector for the initial version, and nullopt if a writer is unknown or the read
  // is an intermediate read.
  std::optional<std::vector<OperationId>> sources(const PlainStep& read) const;
  // Returns the elements of a list read without the reader's own appends.
  std::span<const Value> elements_of_others(const PlainStep& read) const {
    const auto list = elements(read.value);
    return list.first(list.size() - read.own);
  }

  // Returns all operations that wrote or tried to write `value` to `key`, once per write.
  std::vector<OperationId> writers(Value key, Value value) const;
  // For transactions: returns the only possible writer of `value`, or `kNoOne` for the initial
  // value. Returns nullopt if there are several writers or none.
  std::optional<OperationId> writer(Value key, Value value) const;
  // For registers: returns all possible sources of `read`, regardless of real time, with `kNoOne`
  // for the initial value. A later write by the reading process is included only if there is no
  // other source.
  std::vector<OperationId> candidates(OperationId reader, const PlainStep& read) const;
  // Returns the assumed source of `read` if one was set, and otherwise its only possible source.
  // Returns nullopt if the assumed source is impossible or the source is not unique.
  std::optional<OperationId> source(OperationId reader, const PlainStep& read) const;
  std::optional<Value> last_write(OperationId id, Value key) const;
  bool writes_key(OperationId id, Value key) const { return last_write(id, key).has_value(); }
  // Returns true if `read` returned the initial value and no operation can have written that value.
  bool is_initial(const PlainStep& read) const;

 private:
  struct Written {
    Value key;
    Value value;
    OperationId id;
    friend auto operator<=>(const Written&, const Written&) = default;
  };
  bool is_seen_by_any(OperationId id, std::set<OperationId>& asked) const;
  std::vector<PlainStep> steps(OperationId id, bool that_write) const;
  const std::vector<Written>& written() const;  // sorted; built on first use
  void note_steps();
  void add_steps(OperationId id);
  void mark_own(std::span<PlainStep> all) const;

  const History& history_;
  Semantics switches_;
  Kind kind_;
  bool is_part_ = false;
  std::vector<PlainStep> all_;            // the steps of all operations, concatenated
  std::vector<std::size_t> first_ = {0};  // by operation: offset into `all_`, then the end
  // In a sub-history: the (key, value) pairs whose reads are ignored.
  std::set<std::pair<Value, Value>> untold_;
  mutable std::optional<std::vector<Written>> written_;
  std::map<OperationId, OperationId> sources_;  // assumed sources of register reads
  bool has_all_sources_ = false;                // reads missing from `sources_` are ignored
};

}  // namespace ordeal::checkers
