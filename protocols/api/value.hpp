#pragma once
// Defines the arguments and results of client operations that are not integers.

#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace ordeal::protocols {

/// A value as it appears in a history: nil, a boolean, an integer, a string or a list of values.
struct Value {
  using List = std::vector<Value>;

  Value() = default;
  Value(int integer) : data(std::int64_t{integer}) {}
  Value(std::int64_t integer) : data(integer) {}
  Value(std::string text) : data(std::move(text)) {}
  Value(const char* text) : data(std::string(text)) {}
  Value(List list) : data(std::move(list)) {}
  static Value boolean(bool truth) {
    Value value;
    value.data = truth;
    return value;
  }

  bool is_nil() const { return data.index() == 0; }
  /// Returns the contents if they are a T (bool, std::int64_t, std::string or List), or else null.
  template <class T>
  const T* get_if() const {
    return std::get_if<T>(&data);
  }
  bool operator==(const Value&) const = default;

  std::variant<std::monostate, bool, std::int64_t, std::string, List> data;
};

}  // namespace ordeal::protocols
