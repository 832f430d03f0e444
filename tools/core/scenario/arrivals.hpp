#pragma once
// Defines the limits of `workload.arrivals`, and formats its rates.

#include <cstdint>
#include <optional>
#include <string>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The default limit on outstanding operations. Each has a fiber, and about 16,000 fibers can have
/// a guarded stack, which leaves some for the servers.
inline constexpr std::uint64_t kDefaultConcurrency = 10'000;
inline constexpr std::uint64_t kConcurrencyMax = 100'000;

/// Returns the limit on outstanding operations. REQUIRES: the workload has arrivals.
std::uint64_t concurrency_of(const Scenario& scenario);

/// Formats a rate as a scenario writes it: "200/s", "90/min", "0/s".
std::string per_minute_text(std::int64_t per_minute);

}  // namespace ordeal::tools
