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
#include "checkers/models/semantics.hpp"

namespace ordeal::checkers {

// The type of sums: no sum of the 64-bit integers of a history overflows it.
__extension__ using ExactSum = __int128;

enum class Fate : std::uint8_t { kHappened, kMayHave, kSaysNothing };

// The meaning of a model's operations, defined a second time for the verifier alone, in the
// plainest code there is.
class PlainRules {
 public:
  // Requires: the history outlives this.
  PlainRules(const History& history, std::string_view model, Semantics switches);

  enum class Shape {
    kUnknown,
    kRegister,
    kQueue,
    kStack,
    kHeap,
    kSet,
    kList,
    kCounter,
    kText,
    kLock,
    kRegisters
  };
  Shape shape() const { return shape_; }  // kUnknown: there is no such model
  bool has(Function function) const;
  Fate fate(const Operation& operation) const;
  // Whether it is a cas that failed because the value was another one, where that counts.
  bool shows_difference(const Operation& operation) const;
  // Whether values come and go by themselves, so that all operations on one can be left out.
  bool has_separate_values() const;
  // Whether an operation may change the object; whether it replaces all that was there.
  bool changes(const Operation& operation) const;
  bool replaces(const Operation& operation) const;
  // Whether an operation on a counter returned the number.
  static bool tells_number(const Operation& operation) {
    const bool reads = operation.function == Function::kRead;
    return operation.is_ok() && (reads || !operation.output.is_nil());
  }
  // Whether a write is visible until another one overwrites it: registers, or a text.
  bool is_written_over() const {
    return shape_ == Shape::kRegister || shape_ == Shape::kRegisters || shape_ == Shape::kText;
  }
  // Whether a part of a transaction reads; whether a nil may mean that the result is unknown.
  bool is_read(Value part) const;
  bool may_be_unread() const { return switches_.nil_read == NilRead::kMatchesAnything; }
  // Whether the value that was written may be the one that was read, or a part of it.
  bool shows(Value read, Value written) const;
  template <class Key>
  Value initial_of(Key key) const {
    return switches_.initial_of(key);
  }
  std::span<const Value> elements(Value value) const;
  std::string text(Value value) const;

 private:
  const History& history_;
  Semantics switches_;
  Shape shape_ = Shape::kUnknown;
  std::string_view functions_;
};

// The amount that an operation adds to a counter; 0 for a read.
ExactSum amount_added(const Operation& operation);

// The state of one object. Which member is used depends on the model.
class PlainObject {
 public:
  PlainObject(const PlainRules& rules, KeyId key) : line_(1, rules.initial_of(key)) {
    const bool counts = rules.shape() == PlainRules::Shape::kCounter;
    if (counts && line_.front().is_integer()) number_ = line_.front().as_integer();
    if (rules.shape() != PlainRules::Shape::kRegister) line_.clear();
  }
  // Performs the operation. False if the object cannot do it, or would have answered otherwise.
  bool perform(const PlainRules& rules, const Operation& operation);
  // Whether a list that only grows may still become that one.
  bool may_become(std::span<const Value> list) const {
    return line_.size() <= list.size() && std::equal(line_.begin(), line_.end(), list.begin());
  }
  friend auto operator<=>(const PlainObject&, const PlainObject&) = default;

 private:
  bool take(const PlainRules& rules, const Operation& operation);
  bool perform_on_set(const PlainRules& rules, const Operation& operation);
  bool perform_on_counter(const PlainRules& rules, const Operation& operation);
  bool perform_on_lock(const Operation& operation);
  bool perform_on_registers(const PlainRules& rules, const Operation& operation);

  std::deque<Value> line_;     // the value of a register; what is in a queue, a stack, a list
  std::multiset<Value> heap_;  // what is in a set, a priority queue
  std::string text_;           // of kv
  std::map<Value, Value> registers_;
  ExactSum number_ = 0;  // of a counter; who holds a lock, counted from 1, or 0
  std::int64_t token_ = std::numeric_limits<std::int64_t>::min();  // the latest of a lock
};

}  // namespace ordeal::checkers
