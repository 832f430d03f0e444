#include "checkers/formats/reading.hpp"

#include <utility>

#include "checkers/formats/text.hpp"

namespace ordeal::checkers {

std::string joined(std::initializer_list<std::string_view> texts) {
  std::string full;
  for (const std::string_view text : texts) full += text;
  return full;
}

void refuse_byte(std::uint64_t byte, std::initializer_list<std::string_view> message) {
  throw ReadError{0, 0, joined(message), byte};
}

void TextPosition::refuse_with(std::initializer_list<std::string_view> message) const {
  throw ReadError{line, column, joined(message)};
}

HistoryFile file_of(History history, const Semantics& semantics) {
  return {std::move(history), {}, {}, semantics, {}};
}

std::string_view ValueAccessor::name_of(Value value) const {
  const std::string_view full = text(value);
  return full.substr(full.starts_with(':') ? 1 : 0);
}

Value ValueAccessor::member(Value map, std::string_view name) const {
  for (const Value entry : parts(map)) {
    if (is_pair(entry) && name_of(parts(entry)[0]) == name) return parts(entry)[1];
  }
  return Value::nil();
}

Value ValueAccessor::integer_or_string(std::string_view text) const {
  const auto number = number_in<std::int64_t>(text);
  return number ? Value::integer(*number) : pool.string(text);
}

}  // namespace ordeal::checkers
