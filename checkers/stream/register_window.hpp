#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "checkers/linearizability/search.hpp"
#include "checkers/models/register.hpp"

namespace ordeal::checkers {

/// The most recently discarded operations of all keys, kept only to explain a violation.
class DiscardedOperations {
 public:
  struct Entry {
    Operation operation;
    Value start;  ///< the value before its batch
    /// A batch is the operations of one key that were discarded together.
    bool begins_batch = false;
  };

  /// REQUIRES: capacity > 0.
  explicit DiscardedOperations(std::size_t capacity) : capacity_(capacity) {}

  void add(const Entry& entry) {
    if (entries_.size() < capacity_) return entries_.push_back(entry);
    entries_[oldest_] = entry;
    if (++oldest_ == capacity_) oldest_ = 0;
  }
  /// Returns the complete batches of `key` that are still kept, oldest first.
  std::vector<Entry> of_key(KeyId key) const;

 private:
  std::size_t capacity_;
  std::vector<Entry> entries_;  // a ring
  std::size_t oldest_ = 0;
};

/// The state that the windows of all keys share.
struct WindowContext {
  const ModelSpec& spec;
  Register model;  ///< its initial value is set for each check
  SearchLimits limits;
  DiscardedOperations discarded;
  std::vector<OperationId> order = {};  ///< scratch buffer
};

/// The operations on one register that can still affect its verdict, and the value before them. See
/// window_cut.hpp for why the others can be discarded.
class RegisterWindow {
 public:
  /// The operations that check() may discard if the window is linearizable.
  enum class Discard : std::uint8_t {
    nothing,
    prefix,  ///< see cut_before_write()
    /// Everything but unused indeterminate operations.
    /// REQUIRES: the latest event completed an ok operation that determines the value, and that
    /// overlaps no other operation.
    all,
  };
  struct Checked {
    Verdict verdict = Verdict::valid;
    BudgetKind exhausted = BudgetKind::not_exhausted;
    std::uint64_t cost = 0;  ///< estimated cost of checking the window again, in operations
  };

  explicit RegisterWindow(Value initial) : start_(initial) {}

  void invoke(const Operation& operation) { operations_.push_back(operation); }
  /// REQUIRES: `operation` was passed to invoke() while it was pending.
  void complete(const Operation& operation, const Register& model);

  /// Decides whether the operations so far are linearizable. Pending ones count as indeterminate.
  Checked check(WindowContext& context, Discard discard);
  /// Returns the first event after which the operations are known not to be linearizable.
  /// REQUIRES: check() returned invalid.
  EventNumber first_invalid_event(WindowContext& context) const;

  Value start() const { return start_; }
  std::size_t size() const { return operations_.size() + indeterminate_.size(); }
  std::uint64_t discarded_count() const { return discarded_count_; }
  /// Returns all retained operations, unsorted.
  std::vector<Operation> retained() const;

 private:
  bool is_valid_in_simple_order(WindowContext& context, Value& result) const;
  std::vector<Operation> relevant_operations(const Register& model) const;
  void discard_prefix(WindowContext& context, std::span<const Operation> operations,
                      std::span<const OperationId> prefix);
  void record_discarded(WindowContext& context, const Operation& operation, bool is_first);

  Value start_;
  std::vector<Operation> operations_;  // pending, ok and failed; in invocation order
  // Indeterminate writes and cas operations that can still take effect, by the value they write.
  std::multimap<Value, Operation> indeterminate_;
  std::uint64_t discarded_count_ = 0;
};

/// Sorts `operations` by invocation, and rewinds them to the moment after `event`: later
/// invocations are removed, and later completions are undone.
void rewind_to(EventNumber event, std::vector<Operation>& operations);

}  // namespace ordeal::checkers
