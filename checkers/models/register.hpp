#pragma once

#include <optional>
#include <string>

#include "checkers/models/model.hpp"

namespace ordeal::checkers {

/// Models a read/write register with compare-and-set. `cas [from, to]` replaces `from` with `to`,
/// and fails if the value differs. Implements both "register" (histories without cas) and
/// "cas-register". The initial value is Semantics::initial.
struct Register {
  using State = Value;
  Semantics semantics;

  State initial() const { return semantics.initial; }
  State initial_of(KeyId key) const { return semantics.initial_of(key); }

  bool step(State& value, const Operation& operation) const {
    switch (operation.function) {
      case Function::read:
        return !operation.is_ok() || operation.output == value;
      case Function::write:
        value = operation.input;
        return true;
      case Function::cas:
        if (is_evidence(operation)) return value != operation.expected;
        if (value != operation.expected) return false;
        value = operation.input;
        return true;
      default:
        return false;
    }
  }

  Participation part(const Operation& operation) const {
    if (is_evidence(operation)) return Participation::required;
    const bool unread =
        operation.output.is_nil() && semantics.nil_read == NilRead::matches_anything;
    // A read without a result imposes no constraint, whether or not it took effect.
    if (operation.function == Function::read && (unread || !operation.is_ok()))
      return Participation::none;
    return participation_by_outcome(operation, semantics.fail);
  }

  bool is_anonymous() const { return true; }
  bool is_read_only(const Operation& operation) const {
    if (operation.function == Function::cas) {
      return is_evidence(operation) || operation.expected == operation.input;
    }
    return operation.function == Function::read;
  }

  /// Returns the value that the operation observed, if any. Meaningful only for participating
  /// operations, and nullopt for a failed cas (see is_evidence()).
  std::optional<Value> observed(const Operation& operation) const {
    if (operation.function == Function::read && operation.is_ok()) return operation.output;
    if (operation.function == Function::cas && !is_evidence(operation)) return operation.expected;
    return std::nullopt;
  }

  /// A cas from a value to the same value is not an update.
  ValueDependencies uses(const Operation& operation) const {
    ValueDependencies uses;
    if (is_evidence(operation)) uses.match = ValueDependencies::Match::another_value;
    const auto seen = is_evidence(operation) ? operation.expected : observed(operation);
    if (seen) uses.needs.emplace_back(Value::nil(), *seen);
    if (!is_read_only(operation)) uses.changes.emplace_back(Value::nil(), operation.input);
    return uses;
  }
  static constexpr bool kOverwrites = true;

  /// An unobserved write cannot make an order legal, unless a failed cas requires that the value
  /// differed.
  bool can_drop_unobserved() const { return semantics.failed_cas == FailedCas::no_information; }

  std::string text(const State& value, const ValuePool& pool) const { return pool.text(value); }

  /// Returns true for a failed cas that proves that the value differed from the expected one.
  bool is_evidence(const Operation& operation) const {
    return operation.function == Function::cas && operation.is_fail() &&
           semantics.fail == FailMeaning::never_happened &&
           semantics.failed_cas == FailedCas::value_differed;
  }
};

}  // namespace ordeal::checkers
