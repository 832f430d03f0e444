#pragma once
// Parses individual values. On invalid input, each parser reports an error to the document and
// returns nullopt. For a value that was already reported, it returns nullopt without a second
// error.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/core/distribution.hpp"
#include "sim/core/time.hpp"
#include "tools/core/scenario/document.hpp"

namespace ordeal::tools {

/// The longest name of a scenario, node or version, in characters.
inline constexpr std::size_t kNameLengthMax = 100;

/// The longest accepted duration, about eleven years. Anything longer is assumed to be a mistake.
inline constexpr sim::Duration kDurationMax = std::chrono::hours(100'000);

struct DurationRange {
  sim::Duration min{};
  sim::Duration max{};
};

struct CountRange {
  std::uint64_t min = 0;
  std::uint64_t max = 0;
};

/// Parses any non-empty scalar. `subject` describes the value in error messages, e.g. "the name".
std::optional<std::string> read_text(Document& document, const Value& value,
                                     const std::string& subject);
/// Parses a name: letters, digits, '_', '-' and '.', starting with a letter or '_'. Rejects words
/// that YAML treats as booleans or null.
std::optional<std::string> read_name(Document& document, const Value& value,
                                     const std::string& subject);
/// Parses one of `choices`.
std::optional<std::string> read_choice(Document& document, const Value& value,
                                       const std::string& subject,
                                       const std::vector<std::string>& choices);
std::optional<bool> read_bool(Document& document, const Value& value, const std::string& subject);
/// Parses an integer in [least, greatest].
std::optional<std::uint64_t> read_count(Document& document, const Value& value,
                                        const std::string& subject, std::uint64_t minimum,
                                        std::uint64_t maximum);
/// Parses a range such as "1..200". "7" means 7..7.
std::optional<CountRange> read_count_range(Document& document, const Value& value,
                                           const std::string& subject);
/// Parses a duration such as "150ms" in [least, greatest].
std::optional<sim::Duration> read_duration(Document& document, const Value& value,
                                           sim::Duration minimum = {},
                                           sim::Duration maximum = kDurationMax);
/// Parses a range such as "1ms..5ms". "5ms" means 5ms..5ms.
std::optional<DurationRange> read_duration_range(Document& document, const Value& value,
                                                 sim::Duration minimum = {});
/// Parses a fraction, "5%" or "0.05", and returns it in parts per million.
std::optional<std::uint32_t> read_fraction(Document& document, const Value& value);
/// Parses a fraction that must be an integer percentage, and returns it in percent.
std::optional<int> read_percent(Document& document, const Value& value);
/// Parses a number with at most two decimals, such as "2.5", and returns it in hundredths.
std::optional<std::int64_t> read_hundredths(Document& document, const Value& value,
                                            const std::string& subject);
/// Parses "20/s", "300/min" or "unlimited". Returns operations per minute, or 0 for unlimited.
std::optional<std::int64_t> read_rate(Document& document, const Value& value);
/// Parses a size such as "64KiB" and returns it in bytes.
std::optional<std::uint64_t> read_size(Document& document, const Value& value,
                                       std::uint64_t minimum, std::uint64_t maximum);
/// Parses a bandwidth such as "20kB/s" and returns it in bytes per second.
std::optional<std::uint64_t> read_bandwidth(Document& document, const Value& value);
/// Parses a clock drift such as "100ppm" or "-50ppm" and returns it in parts per million.
std::optional<std::int64_t> read_drift(Document& document, const Value& value);

/// Returns true if `value` is a non-empty scalar. Otherwise reports an error and returns false.
/// Every scalar parser calls this first.
bool require_scalar(Document& document, const Value& value, const std::string& subject);
/// Returns the items of the list `value`. If it is not a list, or is empty unless `allow_empty` is
/// true, reports `message` and returns no items.
std::span<const Value> list_items(Document& document, const Value& value,
                                  const std::string& message, const std::string& help,
                                  bool allow_empty = false);
/// Returns each key of the map `value`, as a scalar, with its value. If it is not a map, reports
/// `message` and returns no entries.
std::vector<std::pair<Value, const Value*>> map_entries(Document& document, const Value& value,
                                                        const std::string& message,
                                                        const std::string& help);
/// Parses a number such as "1.2" or ".5", and returns it in thousandths. Returns 0 if it is
/// invalid.
std::uint64_t parse_thousandths(const std::string& text);
/// Returns true if a YAML parser could interpret `token` as a boolean or null.
bool is_implicit_boolean(const std::string& token);

/// Returns true if `name` has the form of a decision name, such as `faults/2/happens`.
bool is_decision_name(const std::string& name);

}  // namespace ordeal::tools
