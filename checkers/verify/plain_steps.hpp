#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/models/semantics.hpp"
#include "checkers/verify/plain_order.hpp"

namespace ordeal::checkers {

struct PlainStep {
  bool writes = false;  // or appends
  Value key;
  Value value;  // written or read
  // A read that does not show what its transaction had written to the key.
  bool misses_own = false;
  std::size_t own = 0;  // number of the reader's appends at the end of the list
};

// What operations do to registers and lists, step by step: defined a second time, for the verifier
// alone. A read or a write of a register is one step, a cas two, and a transaction as many as it
// has micro-operations.
class PlainSteps {
 public:
  enum class Kind { kRegisters, kTransactions, kListTransactions };

  // Requires: the history outlives this.
  PlainSteps(const History& history, Semantics switches, Kind kind);
  // For a part of a history, which has become one of its own. All of it happened, and a read counts
  // only if its source is known and in the part. So an order of the whole, restricted to the part,
  // is one of the part. Requires: `whole` knows the part as `part`.
  PlainSteps(const History& alone, const PlainSteps& whole, const std::vector<OperationId>& part);
  // The same for registers with supposed sources of reads; kNoOne for the initial value. A read
  // without one does not count.
  PlainSteps(const History& alone, const PlainSteps& whole,
             std::map<OperationId, OperationId> sources);
  // Sets the sources of reads of registers that have several possible ones.
  void suppose(const std::vector<std::pair<OperationId, OperationId>>& sources) {
    sources_ = {sources.begin(), sources.end()};
  }

  const History& history() const { return history_; }
  Value initial_of(Value key) const { return switches_.initial_of(key); }
  bool are_lists() const { return kind_ == Kind::kListTransactions; }
  // Whether every isolation level keeps process order, and the order of a transaction's reads.
  bool bind_every_level() const {
    return !are_lists() && switches_.sessions == Sessions::kBindEveryLevel;
  }
  OperationId size() const { return static_cast<OperationId>(history_.operations().size()); }
  const Operation& operation(OperationId id) const { return history_.operation(id); }
  std::size_t process_of(OperationId id) const {
    return static_cast<std::size_t>(operation(id).process);
  }
  bool is_part() const { return is_part_; }
  bool writes_follow_reads() const { return switches_.wfr_keys == Assumed::kYes; }  // of a key
  bool are_known() const;  // every operation is of the kind
  bool never_happened(OperationId id) const;
  // Whether it is ok, or in doubt and observed by an operation that happened. O(n) if it is in
  // doubt.
  bool happened(OperationId id) const {
    std::set<OperationId> asked;
    return is_seen_by_any(id, asked);
  }

  // How often each operation has to be in an order: `count` times if it happened.
  std::vector<Turns> turns(std::size_t count) const;

  // Includes the reads with a known result.
  std::span<const PlainStep> steps(OperationId id) const {
    return std::span(all_).subspan(first_[id], first_[id + std::size_t{1}] - first_[id]);
  }
  std::vector<PlainStep> writes(OperationId id) const { return steps(id, true); }
  std::vector<PlainStep> reads(OperationId id) const { return steps(id, false); }
  // The reads that show what others wrote: all reads of lists, and those of registers ahead of the
  // operation's own writes.
  std::vector<PlainStep> reads_of_others(OperationId id) const;
  std::span<const Value> elements(Value list) const;
  bool sees(const PlainStep& read, Value value) const;
  bool shows_twice(const PlainStep& read) const;  // whether a list has an element twice
  // The writers of what a read shows, in order; the last one is its source. Empty for the initial
  // version; nullopt if one of them is unknown, or the source overwrote what was read.
  std::optional<std::vector<OperationId>> sources(const PlainStep& read) const;
  // The elements of a list without the reader's own.
  std::span<const Value> elements_of_others(const PlainStep& read) const {
    const auto list = elements(read.value);
    return list.first(list.size() - read.own);
  }

  // All that wrote, or tried to write, this value to a key, once for each write.
  std::vector<OperationId> writers(Value key, Value value) const;
  // Transactions: the only possible writer; kNoOne for the initial value. Nullopt if there are
  // several, or none.
  std::optional<OperationId> writer(Value key, Value value) const;
  // Registers: all possible sources of a read, whenever they wrote; kNoOne for the initial value. A
  // later write of the reader itself is one only if there is no other.
  std::vector<OperationId> candidates(OperationId reader, const PlainStep& read) const;
  // The supposed source of a read, or else the only possible one.
  std::optional<OperationId> source(OperationId reader, const PlainStep& read) const;
  std::optional<Value> last_write(OperationId id, Value key) const;
  bool writes_key(OperationId id, Value key) const { return last_write(id, key).has_value(); }
  // Whether the read shows the initial value, and nobody wrote that.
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
  const std::vector<Written>& written() const;  // ascending; made when it is first asked for
  void note_steps();
  void add_steps(OperationId id);
  void mark_own(std::span<PlainStep> all) const;

  const History& history_;
  Semantics switches_;
  Kind kind_;
  bool is_part_ = false;
  std::vector<PlainStep> all_;                // of one operation after the other
  std::vector<std::size_t> first_ = {0};      // by operation; one more at the end
  std::set<std::pair<Value, Value>> untold_;  // in a part: keys and values whose reads do not count
  mutable std::optional<std::vector<Written>> written_;
  std::map<OperationId, OperationId> sources_;  // supposed sources of reads of registers
  bool has_all_sources_ = false;                // reads without a source there do not count
};

}  // namespace ordeal::checkers
