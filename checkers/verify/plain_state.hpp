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

// The contents of the registers or lists at some moment. By key: the latest value, or the whole
// list.
class PlainState {
 public:
  // Requires: the steps outlive this.
  explicit PlainState(const PlainSteps& steps) : steps_(steps) {}

  void write(const PlainStep& step);
  // Whether this state and the operation's own writes explain all that it read.
  bool explains(OperationId id) const;
  bool has(Value key) const { return held_.contains(key); }
  std::vector<Value>& held(Value key) { return held_[key]; }

 private:
  bool explains(const PlainStep& read, std::span<const PlainStep> before) const;

  const PlainSteps& steps_;
  std::unordered_map<Value, std::vector<Value>, HashOfValue> held_;  // only looked up
};

// Whether two reads of one key show the same of what others wrote. Nil is the initial value, too.
bool show_the_same(const PlainSteps& steps, const PlainStep& one, const PlainStep& other);
// Whether a transaction reads of one key two values that others wrote.
bool reads_two_ways(const PlainSteps& steps, OperationId id);
// Whether it does that, or misses its own write.
bool contradicts_itself(const PlainSteps& steps, OperationId id);
// Checks that no transaction misses its own write or, if that is asked, reads two values of one
// key.
Problem problem_with_contradictions(const PlainSteps& steps, const std::vector<OperationId>& order,
                                    bool is_one_way_asked);
// Checks that every list that was read is a prefix of what is appended in this order.
Problem problem_with_lists(const PlainSteps& steps, const std::vector<OperationId>& order);

}  // namespace ordeal::checkers
