#pragma once
// Classifies the failures that the code under test causes by crashing or hanging, and identifies
// their cause, so that sweeps can group them and shrinking can preserve them.

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/core/failure.hpp"
#include "tools/core/scenario/failure_key.hpp"

namespace ordeal::tools {

/// Returns the code of `failure`, or an empty string if it is not a crash of the code under test.
std::string_view crash_code(const sim::Failure& failure);

/// Returns true if `code` is one that crash_code() returns.
inline bool is_crash_code(std::string_view code) { return code.starts_with("CRS"); }

/// Returns true if `key` is that of a server's exit or of a run that could not continue.
bool is_crash(const FailureKey& key);

/// The code of a stall. Each run that ends in one takes seconds of real time.
inline constexpr std::string_view kStallCode = "CRS007";
/// The number of events that a stall counts for in the budget of a search.
inline constexpr std::uint64_t kStallEvents = 1'000'000;

/// The code of a run that was ended because a thread of a traced program spins.
inline constexpr const char* kSpinCode = "EVD023";

/// Returns a one-line description. That of a crash has its source location, e.g. "assertion failed:
/// n > 0, at log.c:120", unless the location is accidental, as for a stack overflow.
std::string failure_title(const sim::Failure& failure);

/// Returns the key of any failure that aborts a run.
FailureKey failure_key(const sim::Failure& failure);

}  // namespace ordeal::tools
