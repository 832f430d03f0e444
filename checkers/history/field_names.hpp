#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ordeal::checkers {

/// The role of a field in a recorded operation, as inferred from the field's name.
enum class OperationField : std::uint8_t {
  client,
  call,
  return_,
  duration,
  function,
  key,
  input,
  arguments,  ///< positional: key, value
  expected,   ///< the expected value of a cas
  output,
  value,    ///< the value written or read
  found,    ///< whether a read found a value
  outcome,  ///< ok, fail or info
  error,
  type,     ///< a function, an outcome or a phase
  phase,    ///< whether the line is an invocation or a completion
  time,     ///< time of an invocation or completion line
  ignored,  ///< an ignored field
};

/// The unit of a time field, if its name gives one, as in start_ms.
enum class TimeUnit : std::uint8_t {
  unspecified,
  nanoseconds,
  microseconds,
  milliseconds,
  seconds
};

/// The information that the name of a field conveys.
struct FieldName {
  OperationField field_id = OperationField::ignored;
  TimeUnit unit = TimeUnit::unspecified;  ///< for a time, as in start_ms
};

/// Where a field appears: at the top level of the record, or nested in its input or output.
enum class FieldScope : std::uint8_t { top_level, input, output };

/// Returns the role of the field called `name`. Ignores case and punctuation, so ClientId,
/// client_id and client-id are equivalent.
FieldName field_named(std::string_view name, FieldScope side = FieldScope::top_level);

/// Returns the letters and digits of `name` in lower case.
std::string normalized_name(std::string_view name);
/// Returns true if `name` is in `names`, a space-delimited list such as " a b c ".
bool is_one_of(std::string_view names, std::string_view name);

}  // namespace ordeal::checkers
