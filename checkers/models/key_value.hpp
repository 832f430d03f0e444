#pragma once

#include <string>

#include "checkers/models/model.hpp"

namespace ordeal::checkers {

/// Models one key of a string map, as in Porcupine's key-value tests. `write` sets the string,
/// `append` extends it, and `read` returns it. A missing key reads as the empty string or nil.
struct KeyValue {
  using State = std::string;
  Semantics semantics;

  State initial() const { return {}; }

  bool step(State& text, const Operation& operation) const {
    if (operation.function == Function::read) {
      if (!operation.is_ok()) return true;
      const bool is_text = operation.output.is_string() && semantics.values != nullptr;
      return is_text ? text == semantics.values->text_of(operation.output)
                     : text == text_of(operation.output);
    }
    if (operation.function == Function::write) text.clear();
    text += text_of(operation.input);
    return true;
  }

  bool is_anonymous() const { return true; }
  bool is_read_only(const Operation& operation) const {
    return operation.function == Function::read;
  }

  /// A read depends on every write whose string is a substring of its result.
  ValueDependencies uses(const Operation& operation) const {
    if (!is_read_only(operation)) return {{}, {{Value::nil(), operation.input}}};
    if (!operation.is_ok()) return {};
    return {{{Value::nil(), operation.output}}, {}, ValueDependencies::Match::part_of_text};
  }

  std::string text(const State& text, const ValuePool& /*pool*/) const { return '"' + text + '"'; }

  /// Returns the text of a string or the digits of an integer, and "" for any other value.
  std::string text_of(Value value) const {
    if (value.is_integer()) return std::to_string(value.as_integer());
    if (!value.is_string() || semantics.values == nullptr) return {};
    return std::string(semantics.values->text_of(value));
  }
};

}  // namespace ordeal::checkers
