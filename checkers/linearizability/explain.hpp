#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/linearizability/model_row.hpp"

namespace ordeal::checkers {

// Why a witness is impossible, in words that a person can check against the history. The *rules* of
// its model look for a short proof and return it as data; explain_witness() makes the words.
//   write x=1 completed before read x -> 0 began: a stale read, and the read is the culprit.

// Operations of one object that are invalid by themselves.
struct ObjectWitness {
  const History& history;
  SearchTask task;                       // the members that take part
  std::span<const OperationId> members;  // ascending; failed ones too
  // All operations of the object. They affect only wordings such as "or something newer", so a
  // witness gets the same code when it is checked by itself.
  std::span<const OperationId> all;

  const Operation& op(OperationId id) const { return history.operation(id); }
  bool takes_part(OperationId id) const {
    return task.model.part(op(id), task.semantics) != Part::kNone;
  }
};

// One sentence: a form with numbered gaps, and what fills them. "{0}" is the name of an operation,
// or the text of a value. Other ways to fill a gap:
//   {0:began} {0:ended}   when the operation was invoked, and when it completed
//   {0:input} {0:output}  its values
//   {0:key}               a value as the name of a key
//   {0:text}              the text that the operation returned; {0:rest}: from character {1} on
//   {0:#write}            a number with a noun: "1 write", "3 writes"
struct ObjectReason {
  struct Filling {
    Filling() = default;
    Filling(OperationId of) : id(of) {}     // NOLINT(google-explicit-constructor)
    Filling(Value of) : value(of) {}        // NOLINT(google-explicit-constructor)
    Filling(const char* of) : words(of) {}  // NOLINT(google-explicit-constructor)

    OperationId id = kNobody;
    Value value;
    const char* words = nullptr;
  };

  const char* form = "";
  std::array<Filling, 4> fillings = {};
};

template <class Integer>
Value as_number(Integer number) {
  return Value::integer(static_cast<std::int64_t>(number));
}

struct ObjectExplanation {
  // How operations are named.
  enum class Naming : std::uint8_t {
    kWhole,        // "write x = 3 by c2", "the read of x by c1"
    kBrief,        // "write x = 3", "the read by c1"
    kOneRead,      // "write x = 3", "the read"
    kTransaction,  // "c1: (r x -> 3)"
  };

  std::string_view code = {};  // see codes.hpp; empty: the rule does not apply
  OperationId culprit = 0;
  std::vector<ObjectReason> reasons = {};
  Naming naming = Naming::kWhole;
};

// Fills in the code, title, culprit and reasons of the report: by the first rule of the model that
// applies, or else by the longest legal prefix and why it cannot go on.
void explain_witness(const ObjectWitness& witness, Report& report);

// Each rule is a proof by itself, whatever the operations in doubt did. In the examples, operations
// come one after the other.
namespace object_rules {

using Rule = ObjectExplanation(const ObjectWitness& witness);

// explain_register.cpp
Rule register_pattern;                // see register_refutation.hpp
Rule each_after_the_other;            // writes of 1 and 2 last long; reads return 1, 2, 1, 2
Rule impossible_read_in_transaction;  // of a value that nobody wrote, or that was overwritten
// explain_text.cpp
Rule impossible_text;  // see text_states.hpp; applies to every witness that the texts refute
// explain_elements.cpp; these compare pairs, and do not apply to thousands of operations
Rule from_nowhere;        // dequeue -> 1
Rule seen_twice;          // enqueue 1, dequeue -> 1, dequeue -> 1
Rule never_empty;         // enqueue 1, dequeue -> nil
Rule overtaken;           // enqueue 1, enqueue 2, dequeue -> 2
Rule buried;              // push 1, push 2, pop -> 1
Rule smaller_left;        // enqueue 2, enqueue 1, dequeue -> 2
Rule missed;              // add 1, read -> {}
Rule listed_out_of_turn;  // append 1, append 2, read -> [2 1]
Rule lists_disagree;      // read -> [1], read -> [2]
Rule sets_disagree;       // read -> {1}, read -> {2}
Rule impossible_sum;      // add 1, read -> 2
Rule held_twice;          // c1: acquire, c2: acquire

}  // namespace object_rules

}  // namespace ordeal::checkers
