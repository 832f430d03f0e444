#pragma once
// Functions that the checkers of semaphores and rate limits share.

#include <cstdint>
#include <string>

#include "checkers/history/history.hpp"
#include "checkers/options/quota.hpp"

namespace ordeal::checkers {

/// Returns the number of permits that an acquire or a release is for: its input, or 1 if that is
/// not an integer.
inline std::int64_t permits_of(const Operation& operation) {
  return operation.input.is_integer() ? operation.input.as_integer() : 1;
}

inline bool has_valid_permits(const Operation& operation) {
  return permits_of(operation) >= 1 && permits_of(operation) <= Quota::kPermitsMax;
}

/// Formats a duration exactly, in the largest unit that divides it: "1s", "1500ms", "7ns".
inline std::string exact_duration_text(std::int64_t span_ns) {
  for (const char* unit : {"ns", "us", "ms"}) {
    if (span_ns % 1000 != 0) return std::to_string(span_ns) + unit;
    span_ns /= 1000;
  }
  return std::to_string(span_ns) + 's';
}

}  // namespace ordeal::checkers
