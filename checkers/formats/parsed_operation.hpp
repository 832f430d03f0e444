#pragma once

#include <array>
#include <optional>
#include <string>

#include "checkers/formats/reading.hpp"
#include "checkers/history/field_names.hpp"

namespace ordeal::checkers {

/// The half of an operation that a record describes, if calls and returns are recorded separately.
enum class Phase : std::uint8_t { call, return_ };

/// Interprets one record of the `operations` format, whose field names are chosen by the program
/// that recorded it. docs/reference/operations.md describes how the fields are interpreted.
///
/// Call begin(), then set_field() for each field of the record, then interpret(). The public data
/// members then describe the operation.
class ParsedOperation {
 public:
  explicit ParsedOperation(ValuePool& pool) : accessor_{pool} {}

  /// Starts a new record at position `start` and clears all fields.
  void begin(TextPosition start);
  /// Stores a field found at position `at`, unless a field with the same role already has a non-nil
  /// value. If `is_object` is true and the value is a request or response object (a list of pairs),
  /// stores the recognized fields of that object instead.
  void set_field(FieldName name, Value value, TextPosition at, bool is_object = false);
  /// Computes the public data members from the fields. Throws ReadError if the record is malformed.
  void interpret();

  /// Returns the field with the given role. An absent field is nil and has the position of the
  /// record.
  const Field& field(OperationField field_id) const {
    return fields_[static_cast<std::size_t>(field_id)];
  }
  /// Returns true if the field is present and not nil.
  bool has(OperationField field_id) const { return !field(field_id).value.is_nil(); }

  TextPosition position;
  std::optional<Phase> phase;            ///< set if the record is only a call or a return
  std::string function;                  ///< canonical name; empty if a return omits it
  Value input, output;                   ///< the input of a cas is [from to]
  std::optional<Completion> completion;  ///< set if the record states the outcome
  bool is_refused = false;               ///< true if a cas failed because the value differed

 private:
  Field& mutable_field(OperationField field_id) {
    return fields_[static_cast<std::size_t>(field_id)];
  }
  std::string normalized_text(Value value) const;
  bool set_nested_fields(Value object, FieldScope side, TextPosition at);
  void set_request_fields(Value name, Value arguments, TextPosition at);
  void interpret_type();
  void interpret_function();
  void interpret_arguments();
  void interpret_input();
  void interpret_completion();
  void interpret_output();

  ValueAccessor accessor_;
  std::array<Field, static_cast<std::size_t>(OperationField::ignored)> fields_{};
  bool has_keys_ = false;  // an operation with a key has been seen
};

}  // namespace ordeal::checkers
