#include "checkers/formats/recorded_times.hpp"

#include <array>
#include <charconv>
#include <chrono>
#include <string_view>
#include <system_error>

#include "checkers/formats/text.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::int64_t kSecond = 1'000'000'000;

// Upper bounds for interpreting a number as seconds, milliseconds or microseconds. Each corresponds
// to the year 5138.
constexpr double kSecondsMax = 1e11;
constexpr double kMillisecondsMax = 1e14;
constexpr double kMicrosecondsMax = 1e17;

double nanoseconds_in_unit_of(double fraction) {
  const double size = fraction < 0 ? -fraction : fraction;
  if (size < kSecondsMax) return 1e9;
  if (size < kMillisecondsMax) return 1e6;
  return size < kMicrosecondsMax ? 1e3 : 1;
}

double nanoseconds_in(TimeUnit unit) {
  constexpr double kByUnit[] = {1, 1, 1e3, 1e6, 1e9};
  return kByUnit[static_cast<std::size_t>(unit)];
}

// Rounding down preserves the order of times.
std::optional<std::int64_t> rounded_down(double nanoseconds) {
  constexpr double kMax = 9.2e18;
  if (!(nanoseconds > -kMax && nanoseconds < kMax)) return std::nullopt;
  return static_cast<std::int64_t>(nanoseconds);
}

// Consumes a number of exactly `digits` digits, followed by one character from `separators` unless
// that is empty. Returns false if either is missing.
bool take(std::string_view& text, std::size_t digits, std::string_view separators,
          std::int64_t* number) {
  if (text.size() < digits) return false;
  const char* last = text.data() + digits;
  const auto [end, failure] = std::from_chars(text.data(), last, *number);
  if (failure != std::errc() || end != last || *number < 0) return false;
  text.remove_prefix(digits);
  if (separators.empty()) return true;
  if (text.empty() || separators.find(text[0]) == std::string_view::npos) return false;
  text.remove_prefix(1);
  return true;
}

// Consumes a fraction of a second such as ".123" or ",123456789", if present, and returns it in
// nanoseconds.
std::int64_t take_fraction(std::string_view& text) {
  if (text.empty() || (text[0] != '.' && text[0] != ',')) return 0;
  text.remove_prefix(1);
  std::int64_t fraction = 0;
  std::int64_t worth = kSecond;
  while (!text.empty() && text[0] >= '0' && text[0] <= '9') {
    worth /= 10;
    fraction += (text[0] - '0') * worth;
    text.remove_prefix(1);
  }
  return fraction;
}

// Parses seconds such as 1734000000.123456789 exactly. A double lacks the precision for
// nanoseconds.
std::optional<std::int64_t> exact_seconds(std::string_view text) {
  const std::size_t point = text.find('.');
  if (point == std::string_view::npos || point > 10) return std::nullopt;
  const auto full = number_in<std::int64_t>(text.substr(0, point));
  text.remove_prefix(point);
  const std::int64_t fraction = take_fraction(text);
  if (!full || *full < 0 || !text.empty()) return std::nullopt;
  return *full * kSecond + fraction;
}

// Parses a UTC offset ("", Z, +01:00 or -0500) and returns it in seconds.
std::optional<std::int64_t> offset_in(std::string_view text) {
  if (text.empty() || text == "Z" || text == "z") return 0;
  const bool is_west = text[0] == '-';
  if (!is_west && text[0] != '+') return std::nullopt;
  text.remove_prefix(1);
  std::int64_t hours = 0;
  std::int64_t minutes = 0;
  if (!take(text, 2, "", &hours)) return std::nullopt;
  if (text.starts_with(':')) text.remove_prefix(1);
  if (!text.empty() && !take(text, 2, "", &minutes)) return std::nullopt;
  if (!text.empty()) return std::nullopt;
  return (is_west ? -1 : 1) * (hours * 3600 + minutes * 60);
}

// Parses a date such as 2026-12-18T17:40:24.123456789+01:00 into nanoseconds since 1970.
std::optional<std::int64_t> date_in(std::string_view text) {
  std::array<std::int64_t, 6> parts{};
  constexpr std::array<std::string_view, 6> kBehind = {"-", "-", "Tt ", ":", ":", ""};
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (!take(text, i == 0 ? 4 : 2, kBehind[i], &parts[i])) return std::nullopt;
  }
  const auto [year, month, day, hour, minute, second] = parts;
  if (year < 1970 || year > 2200 || month < 1 || month > 12) return std::nullopt;
  const std::int64_t fraction = take_fraction(text);
  const auto offset = offset_in(text);
  if (!offset) return std::nullopt;
  const std::chrono::sys_days first_of_month =
      std::chrono::year(static_cast<int>(year)) / static_cast<int>(month) / 1;
  const std::int64_t day_begins = (first_of_month.time_since_epoch().count() + day - 1) * 86400;
  return (day_begins + hour * 3600 + minute * 60 + second - *offset) * kSecond + fraction;
}

}  // namespace

std::optional<std::int64_t> RecordedTimes::nanoseconds(Value value, TimeUnit unit) {
  if (value.is_integer() && unit == TimeUnit::unspecified && !ns_per_unit_)
    return value.as_integer();
  const std::string_view text =
      value.is_string() ? builder_.values().text_of(value) : std::string_view();
  const auto full = value.is_integer() ? value.as_integer() : number_in<std::int64_t>(text);
  const bool is_specified = unit != TimeUnit::unspecified;
  if (full) {
    const double scale = is_specified ? nanoseconds_in(unit) : ns_per_unit_.value_or(1);
    return scale == 1 ? full : rounded_down(static_cast<double>(*full) * scale);
  }
  const auto number = number_in<double>(text);
  if (!number) return date_in(text);
  if (unit == TimeUnit::seconds) {
    if (const auto exact = exact_seconds(text)) return exact;
  }
  if (is_specified) return rounded_down(*number * nanoseconds_in(unit));
  if (!ns_per_unit_) {
    ns_per_unit_ = nanoseconds_in_unit_of(*number);
    if (!builder_.multiply_times(*ns_per_unit_)) return std::nullopt;
  }
  const auto exact = *ns_per_unit_ == 1e9 ? exact_seconds(text) : std::nullopt;
  return exact ? exact : rounded_down(*number * *ns_per_unit_);
}

}  // namespace ordeal::checkers
