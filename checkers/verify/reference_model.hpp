#pragma once

#include <algorithm>
#include <compare>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>

#include "checkers/history/history.hpp"
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers {

/// The type of sums: no sum of the 64-bit integers of a history overflows it.
__extension__ using ExactSum = __int128;

/// Whether an operation certainly took effect, may have taken effect, or can be ignored.
enum class EffectStatus : std::uint8_t { happened, may_have_happened, ignored };

/// The verifier's own definition of the operations of an object model. It is independent of the
/// checker's models and is kept as simple as possible.
class ReferenceModel {
 public:
  /// REQUIRES: `history` outlives this object.
  ReferenceModel(const History& history, std::string_view model, Semantics switches);

  enum class Shape {
    unknown,
    register_,
    queue,
    stack,
    heap,
    set,
    list,
    counter,
    text,
    lock,
    registers
  };
  Shape shape() const { return shape_; }  ///< `unknown` if there is no such model
  /// Returns true if the model supports `function`.
  bool has(Function function) const;
  EffectStatus effect_status(const Operation& operation) const;
  /// Returns true if `operation` is a failed cas that counts as evidence that the register held a
  /// different value.
  bool shows_difference(const Operation& operation) const;
  /// Returns true if the object is a collection of independent values, so that all operations on
  /// one value can be omitted together.
  bool has_separate_values() const;
  /// `changes()` returns true if `operation` may modify the object, and `replaces()` if it
  /// overwrites the entire contents.
  bool changes(const Operation& operation) const;
  bool replaces(const Operation& operation) const;
  /// Returns true if a counter operation returned the counter's value.
  static bool returns_number(const Operation& operation) {
    const bool reads = operation.function == Function::read;
    return operation.is_ok() && (reads || !operation.output.is_nil());
  }
  /// Returns true if a write stays visible until another write overwrites it, as for registers and
  /// strings.
  bool updates_overwrite() const {
    return shape_ == Shape::register_ || shape_ == Shape::registers || shape_ == Shape::text;
  }
  /// `is_read()` returns true if the micro-operation `part` is a read. `may_be_unread()` returns
  /// true if a nil result may mean that the result is unknown.
  bool is_read(Value part) const;
  bool may_be_unread() const { return switches_.nil_read == NilRead::matches_anything; }
  /// Returns true if `written` equals `read` or, for strings, is a substring of it.
  bool shows(Value read, Value written) const;
  template <class Key>
  Value initial_of(Key key) const {
    return switches_.initial_of(key);
  }
  /// Returns the elements of `value`, or an empty span if it is not a list.
  std::span<const Value> elements(Value value) const;
  std::string text(Value value) const;

 private:
  const History& history_;
  Semantics switches_;
  Shape shape_ = Shape::unknown;
  std::string_view functions_;
};

/// Returns the amount that `operation` adds to a counter, or 0 for a read.
ExactSum amount_added(const Operation& operation);

/// The state of one object. The model determines which data members are used.
class ReferenceObject {
 public:
  ReferenceObject(const ReferenceModel& rules, KeyId key) : line_(1, rules.initial_of(key)) {
    const bool counts = rules.shape() == ReferenceModel::Shape::counter;
    if (counts && line_.front().is_integer()) number_ = line_.front().as_integer();
    if (rules.shape() != ReferenceModel::Shape::register_) line_.clear();
  }
  /// Applies `operation`. Returns false if it is illegal in this state or would have returned a
  /// different result.
  bool perform(const ReferenceModel& rules, const Operation& operation);
  /// Returns true if this append-only list is a prefix of `list`.
  bool may_become(std::span<const Value> list) const {
    return line_.size() <= list.size() && std::equal(line_.begin(), line_.end(), list.begin());
  }
  friend auto operator<=>(const ReferenceObject&, const ReferenceObject&) = default;

 private:
  bool take(const ReferenceModel& rules, const Operation& operation);
  bool perform_on_set(const ReferenceModel& rules, const Operation& operation);
  bool perform_on_counter(const ReferenceModel& rules, const Operation& operation);
  bool perform_on_lock(const Operation& operation);
  bool perform_on_registers(const ReferenceModel& rules, const Operation& operation);

  std::deque<Value> line_;     // a register's value, or a queue, stack or list
  std::multiset<Value> heap_;  // a set or priority queue
  std::string text_;           // the string of the `kv` model
  std::map<Value, Value> registers_;
  ExactSum number_ = 0;  // a counter's value, or the lock holder plus 1 (0 if free)
  std::int64_t token_ = std::numeric_limits<std::int64_t>::min();  // latest fencing token
};

}  // namespace ordeal::checkers
