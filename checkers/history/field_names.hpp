#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "checkers/history/recorded_times.hpp"

namespace ordeal::checkers {

// The role of a field in a recorded operation, as inferred from the field's name.
enum class OperationField : std::uint8_t {
  kClient,
  kCall,
  kReturn,
  kDuration,
  kFunction,
  kKey,
  kInput,
  kArguments,  // positional: key, value
  kExpected,   // the expected value of a cas
  kOutput,
  kValue,    // the value written or read
  kFound,    // whether a read found a value
  kOutcome,  // ok, fail or info
  kError,
  kType,     // a function, an outcome or a phase
  kPhase,    // whether the line is an invocation or a completion
  kTime,     // time of an invocation or completion line
  kIgnored,  // an ignored field
};

// The information that the name of a field conveys.
struct FieldName {
  OperationField field_id = OperationField::kIgnored;
  TimeUnit unit = TimeUnit::kUnspecified;  // for a time, as in start_ms
};

// Where a field appears: at the top level of the record, or nested in its input or output.
enum class FieldScope : std::uint8_t { kTopLevel, kInput, kOutput };

// Returns the role of the field called `name`. Ignores case and punctuation, so ClientId, client_id
// and client-id are equivalent.
FieldName field_named(std::string_view name, FieldScope side = FieldScope::kTopLevel);

// Returns the letters and digits of `name` in lower case.
std::string normalized_name(std::string_view name);
// Returns true if `word` is in `words`, a space-delimited list such as " a b c ".
bool is_one_of(std::string_view words, std::string_view word);

}  // namespace ordeal::checkers
