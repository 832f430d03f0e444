#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/linearizability/model_spec.hpp"

namespace ordeal::checkers {

// Explains why a witness is not linearizable, in sentences that a reader can check against the
// history. Each object model has rules that look for a short proof and return it as data, and
// explain_witness() renders it as text. For example, if write x=1 completed before read x -> 0 was
// invoked, the anomaly is a stale read and the read is the culprit.

/// A set of operations on one object that is not linearizable on its own.
struct ObjectWitness {
  const History& history;
  SearchTask task;                       ///< the members that participate in the search
  std::span<const OperationId> members;  ///< ascending; includes failed operations
  /// All operations on the object. They affect only wording such as "or something newer", so a
  /// witness gets the same code when it is checked on its own.
  std::span<const OperationId> all;

  const Operation& op(OperationId id) const { return history.operation(id); }
  bool takes_part(OperationId id) const {
    return task.model.part(op(id), task.semantics) != Participation::none;
  }
};

/// One sentence of an explanation: a template with numbered placeholders, and their arguments.
/// "{0}" expands to an operation's name or a value's text. Other placeholders are:
///   {0:began} {0:ended}   the time of the operation's invocation or completion
///   {0:input} {0:output}  the operation's input or output
///   {0:key}               a value, formatted as a key name
///   {0:text}              the string that the operation returned
///   {0:rest}              the same, starting at character {1}
///   {0:#write}            a count with a noun: "1 write", "3 writes"
struct ObjectReason {
  struct Argument {
    Argument() = default;
    Argument(OperationId of) : id(of) {}      // NOLINT(google-explicit-constructor)
    Argument(Value of) : value(of) {}         // NOLINT(google-explicit-constructor)
    Argument(const char* of) : phrase(of) {}  // NOLINT(google-explicit-constructor)

    OperationId id = kNoOperationId;
    Value value;
    const char* phrase = nullptr;
  };

  const char* form = "";
  std::array<Argument, 4> arguments = {};
};

template <class Integer>
Value as_number(Integer number) {
  return Value::integer(static_cast<std::int64_t>(number));
}

/// The result of an explanation rule: an anomaly code, the culprit operation and the reasons.
struct ObjectExplanation {
  /// How operations are named in the sentences.
  enum class Naming : std::uint8_t {
    full,         ///< "write x = 3 by c2", "the read of x by c1"
    brief,        ///< "write x = 3", "the read by c1"
    one_read,     ///< "write x = 3", "the read"
    transaction,  ///< "c1: (r x -> 3)"
  };

  std::string_view code = {};  ///< see codes.hpp; empty if the rule does not apply
  OperationId culprit = 0;
  std::vector<ObjectReason> reasons = {};
  Naming naming = Naming::full;
};

/// Fills in the report's code, title, culprit and reasons using the first of the model's rules that
/// applies. If none does, describes the longest legal prefix and why it cannot be extended.
void explain_witness(const ObjectWitness& witness, Report& report);

/// Each rule is a complete proof, regardless of whether indeterminate operations took effect. In
/// the examples, operations run sequentially.
namespace object_rules {

using Rule = ObjectExplanation(const ObjectWitness& witness);

/// Defined in explain_register.cpp.
Rule register_pattern;                ///< see register_refutation.hpp
Rule alternating_reads;               ///< long writes of 1 and 2; reads return 1, 2, 1, 2
Rule impossible_read_in_transaction;  ///< read of an unwritten or overwritten value
/// Defined in explain_text.cpp.
Rule impossible_text;  ///< see text_states.hpp; covers every witness that TextStates refutes
/// Defined in explain_elements.cpp. These rules compare all pairs, so they skip witnesses with
/// thousands of operations.
Rule element_never_added;      ///< dequeue -> 1
Rule element_duplicated;       ///< enqueue 1, dequeue -> 1, dequeue -> 1
Rule falsely_empty;            ///< enqueue 1, dequeue -> nil
Rule overtaken;                ///< enqueue 1, enqueue 2, dequeue -> 2
Rule buried;                   ///< push 1, push 2, pop -> 1
Rule smaller_element_skipped;  ///< enqueue 2, enqueue 1, dequeue -> 2
Rule missed;                   ///< add 1, read -> {}
Rule listed_out_of_order;      ///< append 1, append 2, read -> [2 1]
Rule lists_disagree;           ///< read -> [1], read -> [2]
Rule sets_disagree;            ///< read -> {1}, read -> {2}
Rule impossible_sum;           ///< add 1, read -> 2
Rule held_twice;               ///< c1: acquire, c2: acquire

}  // namespace object_rules

}  // namespace ordeal::checkers
