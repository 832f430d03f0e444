#pragma once
// Classifies the failures that the code under test causes by crashing or hanging, and identifies
// their cause, so that sweeps can group them and shrinking can preserve them.

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/core/failure.hpp"

namespace ordeal::tools {

/// Returns the code of `failure`, or an empty string if it is not a crash of the code under test.
std::string_view crash_code(const sim::Failure& failure);

/// Returns true if `code` is one that crash_code() returns.
inline bool is_crash_code(std::string_view code) { return code.starts_with("CRS"); }

/// The code of a stall. Each run that ends in one takes seconds of real time.
inline constexpr std::string_view kStallCode = "CRS007";
/// The number of events that a stall counts for in the budget of a search.
inline constexpr std::uint64_t kStallEvents = 1'000'000;

/// Returns the reason for a crash with its source location, e.g. "assertion failed: n > 0, at
/// log.c:120". The location is left out if it is accidental, as for a stack overflow.
std::string crash_title(const sim::Failure& failure);

/// Like crash_title(), without the numbers and node names that differ between runs with one cause.
std::string crash_cause(const sim::Failure& failure);

}  // namespace ordeal::tools
