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
#include "checkers/models/semantics.hpp"

namespace ordeal::checkers {

// Hashes of states. A state of another type needs a hash_of() in its own namespace.
inline std::uint64_t hash_of(const Value& state) { return state.hash(); }
template <std::integral Integer>
std::uint64_t hash_of(Integer state) {
  return mix64(static_cast<std::uint64_t>(state));
}
inline std::uint64_t hash_of(const std::string& state) {
  std::uint64_t hash = state.size();
  for (std::size_t at = 0; at < state.size(); at += sizeof hash) {  // any byte order will do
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

// Which operations need which, in a part of a history that is to prove something by itself.
//   write 1, read -> 1: the read needs whatever changes 1, so the write.
//   enqueue 1, dequeue -> 1: both change 1 and need it, so neither is there without the other.
struct Uses {
  // A register and a value in it. An element of a collection is named (nil, element).
  using Name = std::pair<Value, Value>;
  std::vector<Name> needs;
  std::vector<Name> changes;
  // A needed name matches the change of an equal name (kEqual), of any other value of the register
  // (kAnotherValue), or of every value whose text is a part of its own (kPartOfText).
  enum class Match : std::uint8_t { kEqual, kAnotherValue, kPartOfText };
  Match match = Match::kEqual;
  // For locks, where the name is the holder: true if the operation frees the lock. Whoever holds it
  // next has another name.
  std::optional<bool> lets_go = {};
};

// The uses of an operation on a collection that only grows: it adds its input, or its output lists
// what others added.
inline Uses uses_of_elements(const Operation& operation, bool is_read_only,
                             const Semantics& semantics) {
  Uses uses;
  if (!operation.input.is_nil()) uses.needs.emplace_back(Value::nil(), operation.input);
  if (!is_read_only) uses.changes = uses.needs;
  if (!operation.output.is_list() || semantics.values == nullptr) return uses;
  for (const Value element : semantics.values->elements_of(operation.output)) {
    uses.needs.emplace_back(Value::nil(), element);
  }
  return uses;
}

// A sequential model: what one object would do if operations came one at a time. Ten lines:
//
//   struct Counter {
//     using State = std::int64_t;
//     State initial() const { return 0; }
//     bool step(State& count, const Operation& operation) const {
//       if (operation.function == Function::kIncrement) return count += 1, true;
//       return !operation.is_ok() || operation.output == Value::integer(count);
//     }
//   };
//
// step() returns whether the operation is legal in this state, and turns the state into the next
// one. It must depend on nothing else. The result of an operation that is not ok is unknown: step()
// must accept any. The state is discarded after `false`.
//
// Optional members make checks faster or explanations better:
//   Part part(const Operation&) const          whether it must, may or cannot have taken effect
//   bool is_read_only(const Operation&) const  it never changes a state, so the search takes it as
//                                              soon as it is legal
//   Uses uses(const Operation&) const          which operations it needs, so that witnesses can
//                                              leave out the others; default: all changes
//   std::optional<Value> observed(op) const    together a short form of uses(): the value that it
//   std::optional<Value> produced(op) const    got from another, and the one that others can get
//   static constexpr bool kIsWrittenOver       a change of a register ends the earlier ones
//   bool is_anonymous() const                  step() ignores the process: optional operations with
//                                              equal inputs are interchangeable
//   bool skips_unseen() const                  an optional operation can be left out if no other
//                                              needs what it changes
//   State initial_of(KeyId) const              the initial state, if it differs between keys
//   std::string text(State, ValuePool) const   the state in words
// A member `semantics` receives the switches in force.
template <class M>
concept Model = requires(const M model, typename M::State state, const Operation& operation) {
  { model.initial() } -> std::same_as<typename M::State>;
  { model.step(state, operation) } -> std::same_as<bool>;
  { state == state } -> std::convertible_to<bool>;
  { hash_of(state) } -> std::same_as<std::uint64_t>;
};

template <class M>
concept TellsUses = requires(const M model, const Operation& op) {
  model.uses(op);
};
template <class M>
concept TellsValues = requires(const M model, const Operation& op) {
  model.observed(op);
  model.produced(op);
};
template <class M>
inline constexpr bool kIsWrittenOver = requires {
  requires M::kIsWrittenOver;
};

// These functions call the optional members of a model, or give their defaults.
template <class M>
M model_with(const Semantics& semantics) {
  M model;
  if constexpr (requires { model.semantics = semantics; }) model.semantics = semantics;
  return model;
}

template <class M>
Part part_of(const M& model, const Operation& operation, const Semantics& semantics) {
  if constexpr (requires { model.part(operation); }) return model.part(operation);
  return part_by_completion(operation, semantics.fail);
}

template <class M>
bool is_read_only(const M& model, const Operation& operation) {
  if constexpr (requires { model.is_read_only(operation); }) return model.is_read_only(operation);
  return false;
}

template <class M>
Uses uses_of(const M& model, const Operation& operation) {
  Uses uses;
  const auto name = [](std::optional<Value> value, std::vector<Uses::Name>& names) {
    if (value) names.emplace_back(Value::nil(), *value);
  };
  if constexpr (TellsUses<M>) {
    return model.uses(operation);
  } else if constexpr (TellsValues<M>) {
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
bool skips_unseen(const M& model) {
  if constexpr (requires { model.skips_unseen(); }) return model.skips_unseen();
  return false;
}

}  // namespace ordeal::checkers
