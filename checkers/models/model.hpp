#pragma once

#include <algorithm>
#include <concepts>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers {

/// Hash functions for model states. Any other state type needs a hash_of() in its own namespace.
inline std::uint64_t hash_of(const Value& state) { return state.hash(); }
template <std::integral Integer>
std::uint64_t hash_of(Integer state) {
  return mix64(static_cast<std::uint64_t>(state));
}
inline std::uint64_t hash_of(const std::string& state) {
  std::uint64_t hash = state.size();
  for (std::size_t at = 0; at < state.size(); at += sizeof hash) {  // byte order does not matter
    std::uint64_t word = 0;
    std::memcpy(&word, state.data() + at, std::min(sizeof word, state.size() - at));
    hash = mix64(hash ^ word);
  }
  return hash;
}
template <class Element>
std::uint64_t hash_of(const std::vector<Element>& state) {
  std::uint64_t hash = state.size();
  for (const Element& element : state) hash = mix64(hash ^ hash_of(element));
  return hash;
}

/// Declares an operation's dependencies, which determine what a witness must contain to be a proof
/// on its own.
/// - write 1, read -> 1: the read needs every operation that changes 1, here the write.
/// - enqueue 1, dequeue -> 1: both change and need 1, so a witness contains both or neither.
struct ValueDependencies {
  /// A (register, value) pair. An element of a collection is named (nil, element).
  using Name = std::pair<Value, Value>;
  std::vector<Name> needs;
  std::vector<Name> changes;
  /// Which changes satisfy a needed name: those with the same name (`equal`), those with any other
  /// value of the register (`another_value`), or those whose value is a substring of the needed
  /// value (`part_of_text`).
  enum class Match : std::uint8_t { equal, another_value, part_of_text };
  Match match = Match::equal;
  /// Set only for locks, where the name is the holder. True if the operation releases the lock, so
  /// that the next critical section gets a different name.
  std::optional<bool> releases_lock = {};
};

/// Returns the dependencies of an operation on a grow-only collection. The operation either adds
/// its input or returns a list of elements that other operations added.
inline ValueDependencies uses_of_elements(const Operation& operation, bool is_read_only,
                                          const Semantics& semantics) {
  ValueDependencies uses;
  if (!operation.input.is_nil()) uses.needs.emplace_back(Value::nil(), operation.input);
  if (!is_read_only) uses.changes = uses.needs;
  if (!operation.output.is_list() || semantics.values == nullptr) return uses;
  for (const Value element : semantics.values->elements_of(operation.output)) {
    uses.needs.emplace_back(Value::nil(), element);
  }
  return uses;
}

/// A sequential specification: how one object behaves when operations execute one at a time. For
/// example:
///
///   struct Counter {
///     using State = std::int64_t;
///     State initial() const { return 0; }
///     bool step(State& count, const Operation& operation) const {
///       if (operation.function == Function::increment) return count += 1, true;
///       return !operation.is_ok() || operation.output == Value::integer(count);
///     }
///   };
///
/// step() returns true if the operation is legal in the given state, and advances the state. It
/// must depend on nothing else. The result of an operation that is not ok is unknown, so step()
/// must accept any result. The state is discarded if step() returns false.
///
/// Optional members speed up checking or improve explanations:
/// - `Participation part(const Operation&) const`: whether the operation must, may or cannot have
///   taken effect.
/// - `bool is_read_only(const Operation&) const`: the operation never changes the state, so the
///   search linearizes it as soon as it is legal.
/// - `ValueDependencies uses(const Operation&) const`: the operation's dependencies, so that
///   witnesses can omit other operations. By default it depends on all updates.
/// - `std::optional<Value> observed(op) const` and `std::optional<Value> produced(op) const`:
///   together a shorthand for uses(). They return the value that the operation read and the value
///   that it wrote.
/// - `static constexpr bool kOverwrites`: an update of a register overwrites all earlier ones.
/// - `bool is_anonymous() const`: step() ignores the process, so optional operations with equal
///   inputs are interchangeable.
/// - `bool can_drop_unobserved() const`: an optional operation can be dropped if no other operation
///   depends on its effect.
/// - `State initial_of(KeyId) const`: the initial state, if it differs between keys.
/// - `std::string text(State, ValuePool) const`: formats a state for display.
///
/// A data member named `semantics` is set to the Semantics in effect.
template <class M>
concept Model = requires(const M model, typename M::State state, const Operation& operation) {
  { model.initial() } -> std::same_as<typename M::State>;
  { model.step(state, operation) } -> std::same_as<bool>;
  { state == state } -> std::convertible_to<bool>;
  { hash_of(state) } -> std::same_as<std::uint64_t>;
};

template <class M>
concept ReportsUses = requires(const M model, const Operation& op) {
  model.uses(op);
};
template <class M>
concept ReportsValues = requires(const M model, const Operation& op) {
  model.observed(op);
  model.produced(op);
};
template <class M>
inline constexpr bool kOverwrites = requires {
  requires M::kOverwrites;
};

/// The following functions call a model's optional members, or return the defaults.
template <class M>
M model_with(const Semantics& semantics) {
  M model;
  if constexpr (requires { model.semantics = semantics; }) model.semantics = semantics;
  return model;
}

template <class M>
Participation part_of(const M& model, const Operation& operation, const Semantics& semantics) {
  if constexpr (requires { model.part(operation); }) return model.part(operation);
  return participation_by_outcome(operation, semantics.fail);
}

template <class M>
bool is_read_only(const M& model, const Operation& operation) {
  if constexpr (requires { model.is_read_only(operation); }) return model.is_read_only(operation);
  return false;
}

template <class M>
ValueDependencies uses_of(const M& model, const Operation& operation) {
  ValueDependencies uses;
  const auto name = [](std::optional<Value> value, std::vector<ValueDependencies::Name>& names) {
    if (value) names.emplace_back(Value::nil(), *value);
  };
  if constexpr (ReportsUses<M>) {
    return model.uses(operation);
  } else if constexpr (ReportsValues<M>) {
    name(model.observed(operation), uses.needs);
    name(model.produced(operation), uses.changes);
  } else {
    name(Value::nil(), uses.needs);
    if (!is_read_only(model, operation)) uses.changes = uses.needs;
  }
  return uses;
}

template <class M>
bool is_anonymous(const M& model) {
  if constexpr (requires { model.is_anonymous(); }) return model.is_anonymous();
  return false;
}

template <class M>
bool can_drop_unobserved(const M& model) {
  if constexpr (requires { model.can_drop_unobserved(); }) return model.can_drop_unobserved();
  return false;
}

}  // namespace ordeal::checkers
