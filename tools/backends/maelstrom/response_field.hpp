#pragma once
// Reads the fields of a response from an external program. A missing or mistyped field is reported
// in terms of the protocol, for the program's author.

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "tools/backends/maelstrom/wire.hpp"

namespace ordeal::tools {

/// Thrown for a malformed response. what() completes the sentence "n1 answered read ...". It
/// contains no values, so that a sweep groups all seeds with the same mistake.
struct UnexpectedResponse : std::runtime_error {
  UnexpectedResponse(const std::string& problem, std::string expectation)
      : std::runtime_error(problem), expected(std::move(expectation)) {}
  std::string expected;  ///< e.g. `a field "value" with an integer`
};

/// A field of a response, or a value nested in it. Every accessor throws UnexpectedResponse if the
/// value has another type.
class ResponseField {
 public:
  /// Selects the field `name`, or throws if it is missing. `content` describes a correct value,
  /// e.g. "a list of integers".
  /// REQUIRES: `response` is an object that outlives this one and all values selected from it.
  ResponseField(const Json& response, const std::string& name, const std::string& content);

  const Json& json() const { return *value_; }
  /// Accepts a number without a fraction, such as 5.0, since some languages have no integer type.
  std::int64_t integer() const;
  /// Treats null as an empty list, since Go encodes a nil slice as null.
  std::vector<ResponseField> list() const;
  /// Like list(), but requires exactly `size` elements.
  std::vector<ResponseField> list(std::size_t size) const;
  std::vector<std::int64_t> integers() const;
  /// Returns the member `key` of an object, or nullopt if it is missing or null. Treats null as an
  /// empty object.
  std::optional<ResponseField> member(const std::string& key) const;

  /// Throws UnexpectedResponse because the value has the wrong type.
  [[noreturn]] void reject_type() const;
  /// Throws UnexpectedResponse. `found` describes the value, e.g. "a different value".
  [[noreturn]] void reject(const std::string& found) const;

 private:
  ResponseField nested(const Json& value) const;

  const Json* value_ = nullptr;
  std::string name_;
  std::string expected_;
  bool is_nested_ = false;
};

}  // namespace ordeal::tools
