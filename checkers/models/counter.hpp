#pragma once

#include <optional>
#include <string>

#include "checkers/models/model.hpp"
#include "checkers/models/wide_integer.hpp"

namespace ordeal::checkers {

/// Models a counter that starts at Semantics::initial, or at 0 if that is not an integer. `add`
/// changes the count by its input, which may be negative. `increment` and `decrement` change it by
/// their input, or by 1 if they have none. `read` returns the count. An ok update may return the
/// new count, except that `fetch-and-add` returns the old count. Arithmetic is exact: the count
/// never wraps around.
struct Counter {
  struct State {
    WideInteger count = 0;
    friend bool operator==(const State&, const State&) = default;
    friend std::uint64_t hash_of(const State& state) {
      return mix64(static_cast<std::uint64_t>(state.count));
    }
  };
  Semantics semantics;

  State initial() const { return {number_of(semantics.initial)}; }
  State initial_of(KeyId key) const { return {number_of(semantics.initial_of(key))}; }

  bool step(State& state, const Operation& operation) const {
    state.count += delta_of(operation);
    return !reveals_count(operation) || number_after(operation) == state.count;
  }

  bool is_anonymous() const { return true; }
  bool is_read_only(const Operation& operation) const { return delta_of(operation) == 0; }

  std::string text(State state, const ValuePool& /*pool*/) const {
    return decimal_text(state.count);
  }

  /// Converts an initial value to a count. Non-integers count as 0.
  static std::int64_t number_of(Value initial) {
    return initial.is_integer() ? initial.as_integer() : 0;
  }

  /// Returns true if the operation is a counter update.
  static bool adds(const Operation& operation) {
    const Function function = operation.function;
    return function == Function::add || function == Function::increment ||
           function == Function::decrement || function == Function::fetch_add;
  }

  static WideInteger delta_of(const Operation& operation) {
    if (operation.function == Function::read) return 0;
    const bool is_decrement = operation.function == Function::decrement;
    if (operation.input.is_integer()) {
      const WideInteger amount = operation.input.as_integer();
      return is_decrement ? -amount : amount;
    }
    return operation.function == Function::add ? 0 : is_decrement ? -1 : 1;
  }

  /// Returns true if the operation's result reveals the count.
  static bool reveals_count(const Operation& operation) {
    const bool reads = operation.function == Function::read;
    return operation.is_ok() && (reads || !operation.output.is_nil());
  }

  /// Returns the count after the operation as derived from its result, or nullopt if the result is
  /// not an integer.
  static std::optional<WideInteger> number_after(const Operation& operation) {
    if (!operation.output.is_integer()) return std::nullopt;
    const WideInteger reported = operation.output.as_integer();
    return operation.function == Function::fetch_add ? reported + delta_of(operation) : reported;
  }
};

}  // namespace ordeal::checkers
