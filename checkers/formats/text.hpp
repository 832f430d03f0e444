#pragma once

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace ordeal::checkers {

// Locale-independent helpers for parsing text.

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }
constexpr bool is_blank(char c) { return c == ' ' || c == '\t'; }
constexpr bool is_space(char c) { return is_blank(c) || c == '\r' || c == '\n'; }

constexpr bool contains(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

/// Fast parser for the digits at the start of a text. Most of a history consists of such numbers.
/// REQUIRES: the digits are followed in memory by a non-digit.
struct ShortNumber {
  explicit ShortNumber(const char* first) : end(first) {
    std::uint64_t sum = 0;
    while (is_digit(*end)) sum = sum * 10 + static_cast<std::uint64_t>(*end++ - '0');
    number = static_cast<std::int64_t>(sum);
    is_simple = end - first == 1 || (end != first && end - first <= 18 && *first != '0');
  }

  const char* end;
  std::int64_t number;  ///< valid only if is_simple
  bool is_simple;       ///< 1 to 18 digits (cannot overflow) and no leading 0
};

/// A left-to-right cursor over a string. A take...() method that finds no match leaves the cursor
/// unchanged.
class TextCursor {
 public:
  explicit TextCursor(std::string_view text = {}) : text_(text) {}

  std::string_view text() const { return text_; }
  std::string_view rest() const { return {text_.data() + at_, text_.size() - at_}; }
  std::size_t at() const { return at_; }
  bool at_end() const { return at_ == text_.size(); }
  /// Returns the next byte, or '\0' at the end.
  char peek() const { return at_end() ? '\0' : text_[at_]; }
  /// REQUIRES: at <= text().size().
  void move_to(std::size_t at) { at_ = at; }

  bool take(char c) { return !at_end() && text_[at_] == c && !advance(1).empty(); }
  bool take(std::string_view prefix) {
    return rest().starts_with(prefix) && !advance(prefix.size()).empty();
  }
  /// Consumes and returns the bytes up to the first byte in `stops`, or up to the end.
  std::string_view take_until(std::string_view stops) {
    return advance(std::min(text_.find_first_of(stops, at_), text_.size()) - at_);
  }
  template <class Fits>
  std::string_view take_while(Fits fits) {
    std::size_t end = at_;
    while (end != text_.size() && fits(text_[end])) ++end;
    return advance(end - at_);
  }
  /// Consumes a run of `c`. Returns true if the run was not empty.
  bool take_all(char c) {
    return !take_while([c](char next) { return next == c; }).empty();
  }
  /// Skips spaces and tabs. Returns true if there were any.
  bool skip_blanks() {
    return !take_while([](char c) { return is_blank(c); }).empty();
  }

  /// Consumes a number with std::from_chars(). Returns nullopt if there is none or it does not fit
  /// the type.
  template <class Number, class... Radix>
  std::optional<Number> take_number(Radix... radix) {
    Number number{};
    const char* first = text_.data() + at_;
    const auto [end, failure] =
        std::from_chars(first, text_.data() + text_.size(), number, radix...);
    if (failure != std::errc()) return std::nullopt;
    at_ += static_cast<std::size_t>(end - first);
    return number;
  }

 private:
  std::string_view advance(std::size_t count) {
    at_ += count;
    return {text_.data() + at_ - count, count};
  }

  std::string_view text_;
  std::size_t at_ = 0;
};

/// Parses all of `text` as a number. Returns nullopt on failure.
template <class Number, class... Radix>
std::optional<Number> number_in(std::string_view text, Radix... radix) {
  TextCursor cursor(text);
  const auto number = cursor.take_number<Number>(radix...);
  return cursor.at_end() ? number : std::nullopt;
}

}  // namespace ordeal::checkers
