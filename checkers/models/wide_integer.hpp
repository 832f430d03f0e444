#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "checkers/core/value.hpp"

namespace ordeal::checkers {

/// The type of sums. A history has fewer than 2^32 operations, so no sum of its 64-bit integers
/// overflows it.
__extension__ using WideInteger = __int128;

/// Returns the number in decimal.
inline std::string decimal_text(WideInteger number) {
  const int sign = number < 0 ? -1 : 1;
  std::string text;
  do {
    text.insert(text.begin(), static_cast<char>('0' + sign * (number % 10)));
    number /= 10;
  } while (number != 0);
  return sign < 0 ? '-' + text : text;
}

/// Returns whether the value is an integer that does not fit in 64 bits. The readers of files store
/// such an integer as a string of digits.
inline bool exceeds_64_bits(const ValuePool& pool, Value value) {
  std::string_view digits = value.is_string() ? pool.text_of(value) : "";
  if (digits.starts_with('-')) digits.remove_prefix(1);
  if (digits.ends_with('N')) digits.remove_suffix(1);  // a big integer in EDN
  constexpr std::string_view kLargest = "9223372036854775807";
  const bool is_larger =
      digits.size() == kLargest.size() ? digits > kLargest : digits.size() > kLargest.size();
  return is_larger && std::ranges::all_of(digits, [](char c) { return c >= '0' && c <= '9'; });
}

}  // namespace ordeal::checkers
