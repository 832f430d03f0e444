#pragma once
// Parses and prints `workload.arrivals`.

#include <cstdint>
#include <optional>
#include <string>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

struct ParseContext;
struct Value;

/// The default limit on outstanding operations. Each has a fiber, and about 16,000 fibers can have
/// a guarded stack, which leaves some for the servers.
inline constexpr std::uint64_t kDefaultConcurrency = 10'000;
inline constexpr std::uint64_t kConcurrencyMax = 100'000;

/// Parses `arrivals` in the section `workload_value`, if it is there. Reports errors to the
/// context's document. REQUIRES: `clients`, `workload` and `time` have been parsed.
void read_arrivals(ParseContext& context, const Value& workload_value);

/// Returns the limit on outstanding operations. REQUIRES: the workload has arrivals.
std::uint64_t concurrency_of(const Scenario& scenario);

/// Formats a rate as a scenario writes it: "200/s", "90/min", "0/s".
std::string per_minute_text(std::int64_t per_minute);

/// Formats `arrivals` as lines of the section `workload`.
std::string arrivals_text(const Arrivals& arrivals);

}  // namespace ordeal::tools
