#pragma once

#include <array>
#include <optional>
#include <string>

#include "checkers/formats/reading.hpp"
#include "checkers/history/field_names.hpp"

namespace ordeal::checkers {

enum class Phase : std::uint8_t { kCall, kReturn };

// Interprets one operation from an arbitrary recorder, member by member.
// docs/reference/operations.md describes how members are interpreted.
//
// Call begin(), then set_field() for each member, then settle(). The public fields then describe
// the operation.
class ParsedOperation {
 public:
  explicit ParsedOperation(ValuePool& pool) : accessor_{pool} {}

  void begin(TextPosition start);
  // Adds a member. If its value is an object (a list of pairs), adds that object's recognized
  // members instead.
  void set_field(FieldName name, Value value, TextPosition at, bool is_object = false);
  // Computes the public fields from the members. Throws ReadError if the operation is malformed.
  void settle();

  // Returns a member. An absent member is nil and has the position of the operation.
  const Field& member(OperationField field_id) const {
    return members_[static_cast<std::size_t>(field_id)];
  }
  bool has(OperationField field_id) const { return !member(field_id).value.is_nil(); }

  TextPosition position;
  std::optional<Phase> phase;            // set if the line is only a call or a return
  std::string function;                  // canonical name; empty if a return omits it
  Value input, output;                   // the input of a cas is [from to]
  std::optional<Completion> completion;  // set if the line states the outcome
  bool is_refused = false;               // a cas that failed because the value differed

 private:
  Field& set(OperationField field_id) { return members_[static_cast<std::size_t>(field_id)]; }
  std::string word_of(Value value) const;
  bool set_member_fields(Value object, FieldScope side, TextPosition at);
  void set_request_fields(Value name, Value arguments, TextPosition at);
  void settle_type();
  void settle_function();
  void settle_arguments();
  void settle_input();
  void settle_completion();
  void settle_output();

  ValueAccessor accessor_;
  std::array<Field, static_cast<std::size_t>(OperationField::kNothing)> members_{};
  bool has_keys_ = false;  // an operation with a key has been seen
};

}  // namespace ordeal::checkers
