#pragma once
// Defines the arguments and results of client operations that are not integers.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace ordeal::sim {
class Hasher;
class Wire;
struct NodeNames;
}  // namespace ordeal::sim

namespace ordeal::protocols {

/// A value as it appears in a history: nil, a boolean, an integer, a string or a list of values.
/// Strings are UTF-8. A Value can be a field of a message, a trace event or a replicated state.
struct Value {
  using List = std::vector<Value>;

  Value() = default;
  Value(int integer) : contents(std::int64_t{integer}) {}
  Value(std::int64_t integer) : contents(integer) {}
  Value(std::string text) : contents(std::move(text)) {}
  Value(const char* text) : contents(std::string(text)) {}
  Value(List list) : contents(std::move(list)) {}
  static Value boolean(bool truth) {
    Value value;
    value.contents = truth;
    return value;
  }

  bool is_nil() const { return contents.index() == 0; }
  /// Returns the contents if they are a T (bool, std::int64_t, std::string or List), or else null.
  template <class T>
  const T* get_if() const {
    return std::get_if<T>(&contents);
  }
  bool operator==(const Value&) const = default;

  /// Formats the value as in scripts: nil, true, 7, "a", [1, "b"]. In a string, a quote and a
  /// backslash are escaped with a backslash, and a control character as in \x0a.
  std::string to_text() const;
  /// The inverse of to_text(). Ignores blanks around values. Returns nullopt if `text` is
  /// malformed.
  static std::optional<Value> parse(std::string_view text);
  /// Like parse(), but removes one value from the front of `in` and leaves the rest.
  static std::optional<Value> consume(std::string_view& in);

  // Overloads of the templates in sim/core/{described,bytes,wire}.hpp, selected for Value fields.
  friend void add_to_text(std::string& out, const Value& value, sim::NodeNames names);
  friend void add_to_hash(sim::Hasher& hasher, const Value& value);
  friend void transmit_field(sim::Wire& wire, std::string_view name, Value& value);
  friend void encode(std::string& out, const Value& value);
  friend bool decode(std::string_view& in, Value& value);

  std::variant<std::monostate, bool, std::int64_t, std::string, List> contents;
};

}  // namespace ordeal::protocols
