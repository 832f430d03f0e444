#include "tools/core/scenario/values.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "sim/clock/clock.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using sim::Duration;

// Parses a decimal number into units of 10^-places. Returns false if `text` is not a number or has
// more than `places` decimals.
bool parse_decimal(std::string_view text, std::size_t places, std::uint64_t& units) {
  const std::size_t point = std::min(text.find('.'), text.size());
  std::string digits(text.substr(0, point));
  if (point < text.size()) {
    const std::string_view fraction = text.substr(point + 1);
    if (fraction.empty() || fraction.size() > places) return false;
    digits += fraction;
    places -= fraction.size();
  }
  digits.append(places, '0');
  return point > 0 && digits.size() < 19 && parse_unsigned(digits, units);
}

bool looks_like_number(const std::string& text) {
  std::uint64_t ignored = 0;
  const bool is_negative = text.starts_with("-");
  return parse_decimal(std::string_view(text).substr(is_negative ? 1 : 0), 9, ignored);
}

// Reports why `text` is not a valid duration.
void report_duration(Document& document, const YamlLocation& location, const std::string& text) {
  if (looks_like_number(text)) {
    document.error(codes::kNoUnit, location, "a duration needs a unit",
                   "write " + text + "ms or " + text + "s");
    return;
  }
  document.error(codes::kBadDuration, location, "\"" + text + "\" is not a duration",
                 "a number and a unit with no space between them: 500us, 5ms, 1.5s, 2m");
}

std::optional<Duration> parse_bounded(Document& document, const Value& value,
                                      const std::string& text, Duration minimum, Duration maximum) {
  Duration duration{};
  if (!sim::parse_duration(text, duration)) {
    report_duration(document, value.location, text);
    return std::nullopt;
  }
  if (duration < minimum || duration > maximum) {
    const bool is_small = duration < minimum;
    document.error(codes::kOutOfBounds, value.location,
                   text + (is_small ? " is too short" : " is too long"),
                   is_small ? "at least " + sim::duration_text(minimum)
                            : "at most " + sim::duration_text(maximum));
    return std::nullopt;
  }
  return duration;
}

void report_range(Document& document, const Value& value) {
  document.error(codes::kBadRange, value.location,
                 "the range " + value.text + " ends before it begins",
                 "the smaller end comes first");
}

}  // namespace

bool is_implicit_boolean(const std::string& token) {
  static constexpr std::array kWords = {"y",   "n",    "yes",   "no", "on",
                                        "off", "true", "false", "~",  "null"};
  return std::find(kWords.begin(), kWords.end(), lower_case(token)) != kWords.end();
}

bool require_scalar(Document& document, const Value& value, const std::string& subject) {
  if (value.is_reported) return false;
  if (value.is_scalar() && !value.text.empty()) return true;
  if (value.is_list() || value.is_map()) {
    document.error(codes::kWrongShape, value.location,
                   subject + " is a single value, not a " + (value.is_list() ? "list" : "map"));
  } else {
    document.error(codes::kNoValue, value.location, subject + " has no value");
  }
  return false;
}

std::span<const Value> list_items(Document& document, const Value& value,
                                  const std::string& message, const std::string& help,
                                  bool allow_empty) {
  if (value.is_reported) return {};
  if (value.is_list() && (allow_empty || !value.items.empty())) return value.items;
  document.error(value.is_map() || value.is_scalar() ? codes::kWrongShape : codes::kNoValue,
                 value.location, message, help);
  return {};
}

std::vector<std::pair<Value, const Value*>> map_entries(Document& document, const Value& value,
                                                        const std::string& message,
                                                        const std::string& help) {
  if (value.is_reported) return {};
  if (!value.is_map()) document.error(codes::kWrongShape, value.location, message, help);
  std::vector<std::pair<Value, const Value*>> entries(value.keys.size());
  for (std::size_t i = 0; i < entries.size(); ++i) {
    entries[i].first.kind = Value::Kind::scalar;
    entries[i].first.text = value.keys[i].text;
    entries[i].first.location = value.keys[i].location;
    entries[i].second = &value.items[i];
  }
  return entries;
}

std::uint64_t parse_thousandths(const std::string& text) {
  const std::size_t point = text.find('.');
  const std::string fraction = point == std::string::npos ? "" : text.substr(point + 1);
  const std::string digits = text.substr(0, point) + (fraction + "000").substr(0, 3);
  std::uint64_t thousandths = 0;
  return fraction.size() <= 3 && parse_unsigned(digits, thousandths) ? thousandths : 0;
}

std::optional<std::string> read_text(Document& document, const Value& value,
                                     const std::string& subject) {
  if (!require_scalar(document, value, subject)) return std::nullopt;
  return value.text;
}

std::optional<std::string> read_name(Document& document, const Value& value,
                                     const std::string& subject) {
  if (value.kind == Value::Kind::null && !value.text.empty() && !value.is_reported) {
    document.error(codes::kImplicitBoolean, value.location,
                   "\"" + value.text + "\" is null in YAML and cannot be " + subject,
                   "choose another name");
    return std::nullopt;
  }
  if (!require_scalar(document, value, subject)) return std::nullopt;
  const std::string& name = value.text;
  if (is_implicit_boolean(name)) {
    document.error(codes::kImplicitBoolean, value.location,
                   "\"" + name + "\" is a boolean in YAML and cannot be " + subject,
                   "choose another name");
    return std::nullopt;
  }
  const bool is_valid =
      (is_letter(name[0]) || name[0] == '_') && has_only_word_characters(name, "_-.");
  if (is_valid && name.size() <= kNameLengthMax) return name;
  document.error(codes::kBadName, value.location, "\"" + name + "\" cannot be " + subject,
                 is_valid ? "it has " + std::to_string(name.size()) + " characters; " +
                                std::to_string(kNameLengthMax) + " are allowed"
                          : "a letter first, then letters, digits, '_', '-' and '.'");
  return std::nullopt;
}

std::optional<std::string> read_choice(Document& document, const Value& value,
                                       const std::string& subject,
                                       const std::vector<std::string>& choices) {
  if (!require_scalar(document, value, subject)) return std::nullopt;
  if (std::find(choices.begin(), choices.end(), value.text) != choices.end()) return value.text;
  report_unknown(document, codes::kBadChoice, value.location, subject + " cannot be", value.text,
                 choices,
                 choices.size() == 1 ? subject + " can only be " + choices[0]
                                     : subject + " is one of: " + comma_list(choices));
  return std::nullopt;
}

std::optional<bool> read_bool(Document& document, const Value& value, const std::string& subject) {
  if (!require_scalar(document, value, subject)) return std::nullopt;
  if (value.text == "true" || value.text == "false") return value.text == "true";
  document.error(codes::kBadBoolean, value.location,
                 subject + " must be true or false, not " + value.text);
  return std::nullopt;
}

std::optional<std::uint64_t> read_count(Document& document, const Value& value,
                                        const std::string& subject, std::uint64_t minimum,
                                        std::uint64_t maximum) {
  if (!require_scalar(document, value, subject)) return std::nullopt;
  std::uint64_t number = 0;
  const bool is_negative = value.text.starts_with("-") && looks_like_number(value.text);
  if (!is_negative && !parse_unsigned(value.text, number)) {
    document.error(codes::kBadNumber, value.location,
                   subject + " must be a whole number, not \"" + value.text + "\"");
    return std::nullopt;
  }
  if (!is_negative && number >= minimum && number <= maximum) return number;
  document.error(codes::kOutOfBounds, value.location, subject + " cannot be " + value.text,
                 "from " + std::to_string(minimum) + " to " + std::to_string(maximum));
  return std::nullopt;
}

std::optional<CountRange> read_count_range(Document& document, const Value& value,
                                           const std::string& subject) {
  if (!require_scalar(document, value, subject)) return std::nullopt;
  const std::string_view text = value.text;
  const std::size_t dots = text.find("..");
  CountRange range;
  const bool is_valid = dots == std::string_view::npos
                            ? parse_unsigned(text, range.min)
                            : parse_unsigned(text.substr(0, dots), range.min) &&
                                  parse_unsigned(text.substr(dots + 2), range.max);
  if (!is_valid) {
    document.error(codes::kBadRange, value.location, subject + " cannot be \"" + value.text + "\"",
                   "a range of whole numbers such as 1..200, or one number");
    return std::nullopt;
  }
  if (dots == std::string_view::npos) range.max = range.min;
  if (range.min <= range.max) return range;
  report_range(document, value);
  return std::nullopt;
}

std::optional<Duration> read_duration(Document& document, const Value& value, Duration minimum,
                                      Duration maximum) {
  if (!require_scalar(document, value, "a duration")) return std::nullopt;
  return parse_bounded(document, value, value.text, minimum, maximum);
}

std::optional<DurationRange> read_duration_range(Document& document, const Value& value,
                                                 Duration minimum) {
  if (!require_scalar(document, value, "a range of durations")) return std::nullopt;
  const std::size_t dots = value.text.find("..");
  const std::string first = value.text.substr(0, dots);
  const std::string second = dots == std::string::npos ? first : value.text.substr(dots + 2);
  const std::optional<Duration> from = parse_bounded(document, value, first, minimum, kDurationMax);
  if (!from) return std::nullopt;
  const std::optional<Duration> to = parse_bounded(document, value, second, minimum, kDurationMax);
  if (!to) return std::nullopt;
  if (*from <= *to) return DurationRange{*from, *to};
  report_range(document, value);
  return std::nullopt;
}

std::optional<std::uint32_t> read_fraction(Document& document, const Value& value) {
  if (!require_scalar(document, value, "a share")) return std::nullopt;
  const std::string& text = value.text;
  std::uint64_t parts = 0;
  const bool is_percent = text.ends_with('%');
  const std::string_view number =
      std::string_view(text).substr(0, text.size() - (is_percent ? 1 : 0));
  const bool is_read = parse_decimal(number, is_percent ? 4 : 6, parts);
  if (is_read && parts <= 1'000'000) return static_cast<std::uint32_t>(parts);
  const bool forgot_percent = is_read && !is_percent && parts <= 100'000'000;
  document.error(codes::kBadFraction, value.location, "\"" + text + "\" is not a percentage",
                 forgot_percent ? "write " + text + "%, or a number from 0 to 1"
                                : "from 0% to 100% with at most four decimals, or from 0 to 1");
  return std::nullopt;
}

std::optional<int> read_percent(Document& document, const Value& value) {
  const std::optional<std::uint32_t> parts = read_fraction(document, value);
  if (!parts) return std::nullopt;
  if (*parts % 10'000 == 0) return static_cast<int>(*parts / 10'000);
  document.error(codes::kBadFraction, value.location, value.text + " is not a whole percentage");
  return std::nullopt;
}

std::optional<std::int64_t> read_hundredths(Document& document, const Value& value,
                                            const std::string& subject) {
  if (!require_scalar(document, value, subject)) return std::nullopt;
  std::uint64_t units = 0;
  if (parse_decimal(value.text, 2, units) && units <= 100'000'000'000) {
    return static_cast<std::int64_t>(units);
  }
  document.error(codes::kBadNumber, value.location,
                 subject + " must be a number with at most two decimals, not \"" + value.text + '"',
                 "for example 3 or 1.25");
  return std::nullopt;
}

std::optional<std::int64_t> read_rate(Document& document, const Value& value) {
  if (!require_scalar(document, value, "a rate")) return std::nullopt;
  const std::string& text = value.text;
  if (text == "unlimited") return 0;
  const std::size_t slash = text.find('/');
  const std::string unit = slash == std::string::npos ? "" : text.substr(slash + 1);
  const std::string_view number = std::string_view(text).substr(0, slash);
  std::uint64_t thousandths = 0;
  const bool is_number = parse_decimal(number, 3, thousandths) && thousandths < 1'000'000'000'000;
  if (is_number && (unit == "s" || unit == "min")) {
    const std::uint64_t per_minute = thousandths * (unit == "s" ? 60 : 1);
    if (per_minute > 0 && per_minute % 1'000 == 0) {
      return static_cast<std::int64_t>(per_minute / 1'000);
    }
    document.error(codes::kBadRate, value.location,
                   text + " is not a whole number of operations per minute",
                   "the slowest rate is 1/min");
    return std::nullopt;
  }
  document.error(codes::kBadRate, value.location, "\"" + text + "\" is not a rate",
                 is_number && unit.empty() ? "write " + text + "/s or " + text + "/min"
                                           : "write 20/s, 300/min or unlimited");
  return std::nullopt;
}

std::optional<std::uint64_t> read_size(Document& document, const Value& value,
                                       std::uint64_t minimum, std::uint64_t maximum) {
  if (!require_scalar(document, value, "a size")) return std::nullopt;
  struct Unit {
    std::string_view name;
    std::uint64_t bytes;
  };
  static constexpr std::array kUnits = {Unit{"KiB", 1024}, Unit{"MiB", 1024 * 1024},
                                        Unit{"kB", 1000}, Unit{"MB", 1000 * 1000}, Unit{"B", 1}};
  for (const Unit& unit : kUnits) {
    const std::string_view text = value.text;
    if (!text.ends_with(unit.name)) continue;
    std::uint64_t number = 0;
    if (!parse_unsigned(text.substr(0, text.size() - unit.name.size()), number)) continue;
    if (number <= maximum / unit.bytes && number * unit.bytes >= minimum)
      return number * unit.bytes;
    document.error(
        codes::kOutOfBounds, value.location, "a size of " + value.text + " is out of bounds",
        "from " +
            (minimum < 1024 ? std::to_string(minimum) : std::to_string(minimum / 1024) + "Ki") +
            "B to " + std::to_string(maximum / 1024) + "KiB");
    return std::nullopt;
  }
  document.error(codes::kBadSize, value.location, "\"" + value.text + "\" is not a size",
                 "a whole number and B, kB, KiB, MB or MiB: 64KiB");
  return std::nullopt;
}

std::optional<std::uint64_t> read_bandwidth(Document& document, const Value& value) {
  if (!require_scalar(document, value, "a bandwidth")) return std::nullopt;
  if (!value.text.ends_with("B/s")) {
    document.error(codes::kBadRate, value.location, "\"" + value.text + "\" is not a bandwidth",
                   "bytes per second: 20kB/s, 1MiB/s");
    return std::nullopt;
  }
  Value size = value;
  size.text.resize(size.text.size() - 2);
  return read_size(document, size, 1, std::uint64_t{1} << 40);
}

std::optional<std::int64_t> read_drift(Document& document, const Value& value) {
  if (!require_scalar(document, value, "a drift")) return std::nullopt;
  const std::string_view text = value.text;
  const bool is_negative = text.starts_with('-');
  const std::size_t sign = is_negative || text.starts_with('+') ? 1 : 0;
  std::uint64_t ppm = 0;
  if (!text.ends_with("ppm") || !parse_unsigned(text.substr(sign, text.size() - sign - 3), ppm)) {
    document.error(codes::kBadDrift, value.location, "\"" + value.text + "\" is not a drift",
                   looks_like_number(value.text) ? "write " + value.text + "ppm"
                                                 : "a whole number of ppm: 100ppm, -50ppm");
    return std::nullopt;
  }
  if (ppm <= static_cast<std::uint64_t>(sim::Clock::kDriftMaxPpm)) {
    return is_negative ? -static_cast<std::int64_t>(ppm) : static_cast<std::int64_t>(ppm);
  }
  document.error(codes::kOutOfBounds, value.location, "a clock cannot drift by " + value.text,
                 "by " + std::to_string(sim::Clock::kDriftMaxPpm) + "ppm at most, either way");
  return std::nullopt;
}

}  // namespace ordeal::tools
