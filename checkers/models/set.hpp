#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/models/model.hpp"

namespace ordeal::checkers {

/// Models a set with the operations `add`, `remove` and `read`. A read without an input returns all
/// elements as a list in any order, or nil if there are none. A read with an input tests
/// membership: it returns 0 if the element is absent, and otherwise 1 or the element itself. An ok
/// add or remove may return 1 if it changed the set and 0 if it did not.
struct Set {
  using State = std::vector<Value>;  ///< sorted
  Semantics semantics;

  State initial() const { return {}; }

  bool step(State& elements, const Operation& operation) const {
    if (operation.function == Function::read && operation.input.is_nil()) {
      return !operation.is_ok() || elements == listed(operation.output);
    }
    const auto at = std::lower_bound(elements.begin(), elements.end(), operation.input);
    const bool inside = at != elements.end() && *at == operation.input;
    bool is_positive = inside;
    if (operation.function == Function::add) {
      is_positive = !inside;
      if (!inside) elements.insert(at, operation.input);
    } else if (operation.function == Function::remove && inside) {
      elements.erase(at);
    }
    if (!operation.is_ok() || operation.output.is_nil()) return true;
    return is_positive ? returned_true(operation) : operation.output == Value::integer(0);
  }

  /// Returns whether a membership read found its element, or an add or a remove changed the set.
  static bool returned_true(const Operation& operation) {
    const bool returns_element = operation.function == Function::read &&
                                 operation.output == operation.input &&
                                 operation.output != Value::integer(0);
    return returns_element || operation.output == Value::integer(1);
  }

  bool is_anonymous() const { return true; }
  bool is_read_only(const Operation& operation) const {
    return operation.function == Function::read;
  }

  ValueDependencies uses(const Operation& operation) const {
    return uses_of_elements(operation, is_read_only(operation), semantics);
  }

  std::string text(const State& elements, const ValuePool& pool) const {
    std::string text = "{";
    for (const Value value : elements) text += (text.size() > 1 ? " " : "") + pool.text(value);
    return text + '}';
  }

  /// Returns the sorted elements of the list `output`, or an empty set if it is not a list.
  State listed(Value output) const {
    if (!output.is_list() || semantics.values == nullptr) return {};
    const auto elements = semantics.values->elements_of(output);
    State sorted(elements.begin(), elements.end());
    std::sort(sorted.begin(), sorted.end());
    return sorted;
  }
};

}  // namespace ordeal::checkers
