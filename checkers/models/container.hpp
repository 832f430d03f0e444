#pragma once

#include <algorithm>
#include <functional>
#include <iterator>
#include <string>
#include <vector>

#include "checkers/models/model.hpp"

namespace ordeal::checkers {

/// Determines which element a Container removes next.
enum class Discipline : std::uint8_t { fifo, lifo, smallest };

/// Models a FIFO queue (enqueue, dequeue), a stack (push, pop), or a priority queue (enqueue,
/// dequeue) that returns the smallest Value first. A put (enqueue or push) adds a value. An ok take
/// (dequeue or pop) removes and returns the next value, or returns nil if the container is empty. A
/// failed take carries no information, as in Jepsen, and an indeterminate take may have removed a
/// value.
template <Discipline kDiscipline>
struct Container {
  using State = std::vector<Value>;  ///< a queue removes from the front, the others from the back

  State initial() const { return {}; }

  bool step(State& inside, const Operation& operation) const {
    if (is_put(operation)) {
      auto at = inside.end();
      if constexpr (kDiscipline == Discipline::smallest) {
        at = std::upper_bound(inside.begin(), inside.end(), operation.input, std::greater<>());
      }
      inside.insert(at, operation.input);
      return true;
    }
    if (inside.empty()) return !operation.is_ok() || operation.output.is_nil();
    const auto next = kDiscipline == Discipline::fifo ? inside.begin() : std::prev(inside.end());
    if (operation.is_ok() && *next != operation.output) return false;
    inside.erase(next);
    return true;
  }

  bool is_anonymous() const { return true; }
  bool is_read_only(const Operation& operation) const {
    return !is_put(operation) && operation.is_ok() && operation.output.is_nil();
  }

  bool can_drop_unobserved() const { return true; }
  /// A put depends on its take, without which the value would remain in the container. An
  /// indeterminate take may have removed any value.
  ValueDependencies uses(const Operation& operation) const {
    const Value taken = operation.is_ok() ? operation.output : Value::nil();
    const ValueDependencies::Name name(Value::nil(), is_put(operation) ? operation.input : taken);
    ValueDependencies uses{{name, {}}, {}};
    if (!is_read_only(operation)) uses.changes = {name};
    return uses;
  }

  std::string text(const State& inside, const ValuePool& pool) const {
    std::string text = "[";
    for (const Value value : inside) text += (text.size() > 1 ? " " : "") + pool.text(value);
    return text + ']';
  }

  static bool is_put(const Operation& operation) {
    return operation.function == Function::enqueue || operation.function == Function::push;
  }
};

using Queue = Container<Discipline::fifo>;
using Stack = Container<Discipline::lifo>;
using PriorityQueue = Container<Discipline::smallest>;

}  // namespace ordeal::checkers
