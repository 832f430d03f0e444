#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "checkers/formats/read_history.hpp"
#include "checkers/history/field_names.hpp"

namespace ordeal::checkers {

// Utilities shared by all history readers. A reader rejects its input by throwing a ReadError for
// the first problem. read_history() and LogFiles catch the error, so it never escapes this
// directory.

/// Returns the concatenation of `texts`.
std::string joined(std::initializer_list<std::string_view> texts);
/// Throws a ReadError at a byte offset in a binary input.
[[noreturn]] void refuse_byte(std::uint64_t byte, std::initializer_list<std::string_view> message);

/// A position in a text input, counted as in ReadError. TextPosition{} denotes the entire input.
struct TextPosition {
  std::uint64_t line = 0;
  std::uint64_t column = 0;

  /// Throws a ReadError at this position. The message is the concatenation of `texts`.
  template <class... Texts>
  [[noreturn]] void refuse(const Texts&... texts) const {
    refuse_with({texts...});
  }
  [[noreturn]] void refuse_with(std::initializer_list<std::string_view> message) const;
};

/// A field of an input record, with its position in the file.
struct Field {
  bool present = false;
  Value value = {};
  TextPosition position = {};
  TimeUnit unit = TimeUnit::unspecified;  ///< for a time whose field name gives a unit
};

/// Returns a HistoryFile that holds `history` and `semantics`.
HistoryFile file_of(History history, const Semantics& semantics = {});

/// Accessors for parsed values whose type is not yet validated. Returned views are valid until a
/// new string is added to the pool.
struct ValueAccessor {
  ValuePool& pool;

  /// Returns the elements of a list, or an empty span for any other value.
  std::span<const Value> parts(Value value) const {
    return value.is_list() ? pool.elements_of(value) : std::span<const Value>();
  }
  bool is_pair(Value value) const { return parts(value).size() == 2; }
  /// Returns the text of a string, or an empty string for any other value.
  std::string_view text(Value value) const { return value.is_string() ? pool.text_of(value) : ""; }
  /// Like text(), but strips the leading colon of a keyword.
  std::string_view name_of(Value value) const;
  /// Looks up `name`, as a keyword or a string, in a map (a list of pairs). Returns nil if it is
  /// absent.
  Value member(Value map, std::string_view name) const;
  /// Returns `text` as an integer if all of it parses as one, and otherwise as a string.
  Value integer_or_string(std::string_view text) const;
};

}  // namespace ordeal::checkers
