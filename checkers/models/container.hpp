#pragma once

#include <algorithm>
#include <functional>
#include <iterator>
#include <string>
#include <vector>

#include "checkers/models/model.hpp"

namespace ordeal::checkers {

// Which value a take returns.
enum class Discipline : std::uint8_t { kFifo, kLifo, kSmallest };

// A container: a put adds a value; an ok take removes and returns the next one, or nil if there is
// none. A failed take says nothing (Jepsen's convention); one in doubt may have taken a value. FIFO
// queue: enqueue, dequeue. Stack: push, pop. Priority queue: enqueue, dequeue, with the smallest
// value first, in the order of Value.
template <Discipline kDiscipline>
struct Container {
  using State = std::vector<Value>;  // a queue takes from the front, the others from the back

  State initial() const { return {}; }

  bool step(State& inside, const Operation& operation) const {
    if (is_put(operation)) {
      auto at = inside.end();
      if constexpr (kDiscipline == Discipline::kSmallest) {
        at = std::upper_bound(inside.begin(), inside.end(), operation.input, std::greater<>());
      }
      inside.insert(at, operation.input);
      return true;
    }
    if (inside.empty()) return !operation.is_ok() || operation.output.is_nil();
    const auto next = kDiscipline == Discipline::kFifo ? inside.begin() : std::prev(inside.end());
    if (operation.is_ok() && *next != operation.output) return false;
    inside.erase(next);
    return true;
  }

  bool is_anonymous() const { return true; }
  bool is_read_only(const Operation& operation) const {
    return !is_put(operation) && operation.is_ok() && operation.output.is_nil();
  }

  bool skips_unseen() const { return true; }
  // Without its take a value would stay inside. A take in doubt may have taken any.
  Uses uses(const Operation& operation) const {
    const Value taken = operation.is_ok() ? operation.output : Value::nil();
    const Uses::Name name(Value::nil(), is_put(operation) ? operation.input : taken);
    Uses uses{{name, {}}, {}};
    if (!is_read_only(operation)) uses.changes = {name};
    return uses;
  }

  std::string text(const State& inside, const ValuePool& pool) const {
    std::string text = "[";
    for (const Value value : inside) text += (text.size() > 1 ? " " : "") + pool.text(value);
    return text + ']';
  }

  static bool is_put(const Operation& operation) {
    return operation.function == Function::kEnqueue || operation.function == Function::kPush;
  }
};

using Queue = Container<Discipline::kFifo>;
using Stack = Container<Discipline::kLifo>;
using PriorityQueue = Container<Discipline::kSmallest>;

}  // namespace ordeal::checkers
