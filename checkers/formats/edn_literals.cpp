#include "checkers/formats/edn_literals.hpp"

#include <array>
#include <cstdint>
#include <numeric>
#include <utility>

#include "checkers/formats/text.hpp"
#include "checkers/text/utf8.hpp"

namespace ordeal::checkers {
namespace {

std::optional<Value> integer_of(bool is_negative, std::optional<std::uint64_t> magnitude) {
  constexpr std::uint64_t kMax = std::uint64_t{1} << 63;
  if (!magnitude || *magnitude > kMax || (*magnitude == kMax && !is_negative)) return std::nullopt;
  return Value::integer(static_cast<std::int64_t>(is_negative ? 0 - *magnitude : *magnitude));
}

// Parses a number with a radix or a ratio, such as 0x1F, 2r101 or 14/4.
std::optional<Value> based_or_ratio(bool is_negative, TextCursor token, ValuePool& pool) {
  constexpr std::uint64_t kBaseMax = 36;
  const auto rest_in = [&](std::uint64_t base) {
    return number_in<std::uint64_t>(token.rest(), static_cast<int>(base));
  };
  if (token.take("0x") || token.take("0X")) return integer_of(is_negative, rest_in(16));
  const auto first = token.take_number<std::uint64_t>();
  if (!first) return std::nullopt;
  if (*first >= 2 && *first <= kBaseMax && (token.take('r') || token.take('R'))) {
    return integer_of(is_negative, rest_in(*first));
  }
  const std::uint64_t below = token.take('/') ? rest_in(10).value_or(0) : 0;
  if (below == 0) return std::nullopt;
  const std::uint64_t common = std::gcd(*first, below);
  if (below == common) return integer_of(is_negative, *first / common);
  return pool.string((is_negative ? "-" : "") + std::to_string(*first / common) + '/' +
                     std::to_string(below / common));
}

// Parses a decimal such as 1, 1.5, 1. or 1.5e-3 and returns it without redundant zeros.
std::optional<std::string> exact_decimal(TextCursor token) {
  constexpr std::int64_t kZerosMax = 20;  // beyond this, use exponent notation
  std::string digits(token.take_while(is_digit));
  const std::string_view fraction = token.take('.') ? token.take_while(is_digit) : "";
  std::optional<std::int32_t> power = 0;
  if (token.take("e+") || token.take("E+") || token.take('e') || token.take('E')) {
    power = token.take_number<std::int32_t>();
  }
  if (!power || !token.at_end()) return std::nullopt;
  std::int64_t exponent = *power - std::ssize(fraction);
  digits += fraction;
  digits.erase(0, digits.find_first_not_of('0'));
  for (; digits.ends_with('0'); ++exponent) digits.pop_back();
  if (digits.empty()) return "0";
  if (exponent > kZerosMax || exponent < -kZerosMax) return digits + 'E' + std::to_string(exponent);
  if (exponent >= 0) return digits.append(static_cast<std::size_t>(exponent), '0');
  const auto behind = static_cast<std::size_t>(-exponent);
  if (digits.size() <= behind) digits.insert(0, behind + 1 - digits.size(), '0');
  return digits.insert(digits.size() - behind, 1, '.');
}

// Returns the shortest representation of a floating-point number, so that a write of 0.10 matches a
// read of 0.1.
std::optional<std::string> shortest_double(std::string_view token) {
  const auto number = number_in<double>(token);
  if (!number) return std::nullopt;
  std::array<char, 32> buffer{};
  const std::string text(buffer.data(),
                         std::to_chars(buffer.data(), buffer.data() + buffer.size(), *number).ptr);
  return text.find_first_of(".e") == std::string::npos ? text + ".0" : text;
}

// Consumes exactly four hexadecimal digits.
std::optional<std::uint32_t> take_code_unit(TextCursor& text) {
  if (text.rest().size() < 4) return std::nullopt;
  const std::string_view digits = text.rest().substr(0, 4);
  text.take(digits);
  return number_in<std::uint32_t>(digits, 16);
}

// Consumes the text after \u: one code unit, or a surrogate pair for a code point above U+FFFF.
std::optional<std::uint32_t> take_code_point(TextCursor& text) {
  const auto code = take_code_unit(text);
  if (!code || *code < 0xD800 || *code >= 0xE000) return code;
  const std::uint32_t second = text.take("\\u") ? take_code_unit(text).value_or(0) : 0;
  if (*code >= 0xDC00 || second < 0xDC00 || second >= 0xE000) return std::nullopt;
  return 0x10000 + ((*code - 0xD800) << 10) + (second - 0xDC00);
}

// Consumes one to three octal digits.
std::optional<std::uint32_t> take_octal(TextCursor& text) {
  TextCursor digits(text.rest().substr(0, 3));
  const auto code = digits.take_number<std::uint32_t>(8);
  text.move_to(text.at() + digits.at());
  return code > 0377U ? std::nullopt : code;
}

}  // namespace

std::optional<Value> edn_number(std::string_view token, ValuePool& pool) {
  const bool is_negative = token.starts_with('-');
  const std::string_view rest = token.substr(is_negative || token.starts_with('+') ? 1 : 0);
  TextCursor cursor(rest);
  const std::string_view digits = cursor.take_while(is_digit);
  if (digits.empty()) return pool.string(token);  // a symbol such as - or +foo
  std::optional<std::string> text(digits);
  if (cursor.at_end() || cursor.rest() == "N") {
    if (digits.size() > 1 && digits[0] == '0') return std::nullopt;
    if (const auto fit = integer_of(is_negative, number_in<std::uint64_t>(digits))) return fit;
  } else if (const auto other = based_or_ratio(is_negative, TextCursor(rest), pool)) {
    return other;
  } else if (rest.ends_with('M')) {
    text = exact_decimal(TextCursor(rest.substr(0, rest.size() - 1)));
    if (text) *text += 'M';
  } else {
    text = shortest_double(rest);
  }
  if (!text) return pool.string(token);
  return pool.string(is_negative && text != "0M" && text != "0.0" ? '-' + *text : *text);
}

std::optional<std::string> edn_string(std::string_view raw) {
  constexpr std::string_view kLetters = "ntrbf\"\\/";
  constexpr std::string_view kMeanings = "\n\t\r\b\f\"\\/";
  TextCursor cursor(raw);
  std::string text(cursor.take_until("\\"));
  for (; cursor.take('\\'); text += cursor.take_until("\\")) {
    const std::size_t index = kLetters.find(cursor.peek());
    if (index != std::string_view::npos && cursor.take(kLetters[index])) {
      text += kMeanings[index];
      continue;
    }
    const auto code = cursor.take('u') ? take_code_point(cursor) : take_octal(cursor);
    if (!code) return std::nullopt;
    append_utf8(text, *code);
  }
  return text;
}

std::optional<std::string> edn_character(std::string_view name) {
  constexpr std::pair<std::string_view, std::string_view> kNamed[] = {
      {"newline", "\n"}, {"space", " "},      {"tab", "\t"},
      {"return", "\r"},  {"backspace", "\b"}, {"formfeed", "\f"}};
  if (code_points_of(name) == 1) return std::string(name);
  for (const auto& [called, character] : kNamed) {
    if (called == name) return std::string(character);
  }
  TextCursor cursor(name);
  const auto code = cursor.take('u')   ? take_code_point(cursor)
                    : cursor.take('o') ? take_octal(cursor)
                                       : std::nullopt;
  if (!code || !cursor.at_end()) return std::nullopt;
  std::string text;
  append_utf8(text, *code);
  return text;
}

}  // namespace ordeal::checkers
