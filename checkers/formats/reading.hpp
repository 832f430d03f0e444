#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "checkers/formats/read_history.hpp"
#include "checkers/history/recorded_times.hpp"

namespace ordeal::checkers {

// What all readers share. A reader refuses its input by throwing the ReadError of the first thing
// that is wrong. read_history() and LogFiles catch it, so it never leaves this folder.

// The texts, one behind the other.
std::string joined(std::initializer_list<std::string_view> texts);
[[noreturn]] void refuse_byte(std::uint64_t byte, std::initializer_list<std::string_view> message);

// A place in a text, counted as ReadError counts. Place{} is the input as a whole.
struct Place {
  std::uint64_t line = 0;
  std::uint64_t column = 0;

  // Refuses the input at this place; the message is these texts, one behind the other.
  template <class... Texts>
  [[noreturn]] void refuse(const Texts&... texts) const {
    refuse_with({texts...});
  }
  [[noreturn]] void refuse_with(std::initializer_list<std::string_view> message) const;
};

// A field of a record, as the file has it.
struct Field {
  bool present = false;
  Value value = {};
  Place place = {};
  TimeUnit unit = TimeUnit::kUntold;  // of a time, if the field's name tells it
};

HistoryFile file_of(History history, const Semantics& semantics = {});

// Looks into values of which a reader cannot know that they have the expected form. Texts are valid
// until the pool gets a new string.
struct Forms {
  ValuePool& pool;

  // The elements of a list; any other value has none.
  std::span<const Value> parts(Value value) const {
    return value.is_list() ? pool.elements_of(value) : std::span<const Value>();
  }
  bool is_pair(Value value) const { return parts(value).size() == 2; }
  // The text of a string; any other value has the empty text.
  std::string_view text(Value value) const { return value.is_string() ? pool.text_of(value) : ""; }
  // The same without the colon of a keyword.
  std::string_view word(Value value) const;
  // The value under this name, a keyword or a string, in a map, which is a list of pairs; nil if
  // there is none.
  Value member(Value map, std::string_view name) const;
  // The integer that the whole text is, or else the text as a string.
  Value integer_or_string(std::string_view text) const;
};

}  // namespace ordeal::checkers
