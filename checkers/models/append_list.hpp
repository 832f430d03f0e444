#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "checkers/models/model.hpp"

namespace ordeal::checkers {

/// Models an append-only list. `append` adds a value at the end, and `read` returns the entire
/// list, or nil if it is empty.
struct AppendList {
  using State = std::vector<Value>;
  Semantics semantics;

  State initial() const { return {}; }

  bool step(State& list, const Operation& operation) const {
    if (operation.function == Function::append) return list.push_back(operation.input), true;
    if (!operation.is_ok()) return true;
    if (!operation.output.is_list() || semantics.values == nullptr) return list.empty();
    const auto returned = semantics.values->elements_of(operation.output);
    return std::equal(list.begin(), list.end(), returned.begin(), returned.end());
  }

  bool is_anonymous() const { return true; }
  bool is_read_only(const Operation& operation) const {
    return operation.function == Function::read;
  }

  ValueDependencies uses(const Operation& operation) const {
    return uses_of_elements(operation, is_read_only(operation), semantics);
  }

  std::string text(const State& list, const ValuePool& pool) const {
    std::string text = "[";
    for (const Value value : list) text += (text.size() > 1 ? " " : "") + pool.text(value);
    return text + ']';
  }
};

}  // namespace ordeal::checkers
