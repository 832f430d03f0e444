#pragma once

#include <cstdint>
#include <span>
#include <unordered_map>
#include <vector>

#include "checkers/verify/plain_steps.hpp"

namespace ordeal::checkers {

struct HashOfValue {
  std::size_t operator()(Value value) const { return static_cast<std::size_t>(value.hash()); }
};

// The contents of all registers or lists at one point of a replay: for each key, the latest value
// or the whole list.
class PlainState {
 public:
  // REQUIRES: `steps` outlives this object.
  explicit PlainState(const PlainSteps& steps) : steps_(steps) {}

  void write(const PlainStep& step);
  // Returns true if this state and the operation's own writes explain all reads of operation `id`.
  bool explains(OperationId id) const;
  bool has(Value key) const { return held_.contains(key); }
  std::vector<Value>& held(Value key) { return held_[key]; }

 private:
  bool explains(const PlainStep& read, std::span<const PlainStep> before) const;

  const PlainSteps& steps_;
  std::unordered_map<Value, std::vector<Value>, HashOfValue> held_;  // never iterated
};

// Returns true if two reads of a key observed the same version, ignoring the reader's own appends.
// Nil counts as the initial value.
bool show_the_same(const PlainSteps& steps, const PlainStep& one, const PlainStep& other);
// Returns true if the transaction has two external reads of a key that differ (a non-repeatable
// read).
bool reads_two_ways(const PlainSteps& steps, OperationId id);
// Returns true if the transaction has a non-repeatable read or misses its own write.
bool contradicts_itself(const PlainSteps& steps, OperationId id);
// Checks that no transaction in `order` misses its own write and, if `is_one_way_asked` is true,
// that none has a non-repeatable read.
Problem problem_with_contradictions(const PlainSteps& steps, const std::vector<OperationId>& order,
                                    bool is_one_way_asked);
// Checks that every list that was read is a prefix of the list produced by the appends in `order`.
Problem problem_with_lists(const PlainSteps& steps, const std::vector<OperationId>& order);

}  // namespace ordeal::checkers
