#pragma once
// Formats numbers, durations and counts for display. The output does not depend on the locale.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/core/time.hpp"

namespace ordeal::tools {

/// Inserts thousands separators: 1204 -> "1,204".
std::string grouped(std::uint64_t number);

/// Formats a percentage such as "98.1%". Rounds down, so "100.0%" means that `part` equals `total`.
/// Returns "0.0%" if `total` is 0.
std::string percent_text(std::uint64_t part, std::uint64_t total);

/// Formats simulated time at low precision: "60.0 s", "12.5 min", "20.1 h".
/// REQUIRES: nanoseconds >= 0.
std::string simulated_text(std::int64_t nanoseconds);

/// Formats an instant of a run: "12.019 s".
std::string instant_text(sim::Time instant);

/// Formats wall-clock time at low precision: "14 ms", "0.31 s", "3.1 min".
/// REQUIRES: nanoseconds >= 0.
std::string wall_text(std::int64_t nanoseconds);

/// Formats an operation's latency: "1.204 ms" below one second, otherwise "5.012 s".
/// REQUIRES: nanoseconds >= 0.
std::string latency_text(std::int64_t nanoseconds);

/// Formats a fixed-point number: 1234 -> "12.34".
/// REQUIRES: hundredths >= 0.
std::string hundredths_text(std::int64_t hundredths);

/// Formats a rate per second: "0.25", "46", "1,204". Returns "0" for less than a microsecond.
std::string rate_text(std::uint64_t count, std::int64_t nanoseconds);

/// Returns the first eight hexadecimal digits of a digest, enough to distinguish two digests.
std::string short_digest(std::uint64_t digest);

/// Parses a full digest. Returns false and leaves `digest` unchanged unless `text` is exactly 16
/// hexadecimal digits.
bool parse_digest(const std::string& text, std::uint64_t& digest);

/// Formats a count with thousands separators and a pluralized noun: "1 fault", "3 faults".
std::string counted(std::uint64_t count, const std::string& noun);

/// Joins the items as an English list: "n1, n2 and n3".
std::string enumerated(const std::vector<std::string>& items);

}  // namespace ordeal::tools
