#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "checkers/history/field_names.hpp"
#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// Converts the timestamps of a file to nanoseconds.
///   12, 15: nanoseconds.     1.5, 2: seconds.     "2026-12-18T17:40:24Z": a date.
/// Integers without a unit are nanoseconds. If any number has a fraction, all numbers are seconds,
/// or milliseconds or microseconds if seconds would imply thousands of years.
///
/// The conversion preserves order, so a wrong guess affects displayed times but never a verdict.
class RecordedTimes {
 public:
  /// The first fractional time rescales the times already in `builder`.
  explicit RecordedTimes(HistoryBuilder& builder) : builder_(builder) {}

  /// Converts `value` to nanoseconds. Returns nullopt if it is not a time or does not fit in 64
  /// bits.
  std::optional<std::int64_t> nanoseconds(Value value, TimeUnit unit = TimeUnit::unspecified);

 private:
  HistoryBuilder& builder_;
  std::optional<double> ns_per_unit_;  // ns per unit; set by the first fractional time
};

}  // namespace ordeal::checkers
