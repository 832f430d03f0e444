#pragma once
// Provides coverage feedback for coverage-guided fuzzers by counting pairs of consecutive events in
// a run.

#include <cstdint>
#include <span>

#include "sim/world.hpp"

namespace ordeal::tools {

/// Hashes each pair of consecutive significant events to an entry of `counters` and increments it,
/// saturating at 255. Significant events are role changes, failpoints, protocol trace events, and
/// nodes starting, stopping or pausing. An event is identified together with its node's role, but
/// not the node's identity.
/// REQUIRES: `counters` outlives `world`.
void count_event_pairs(sim::World& world, std::span<std::uint8_t> counters);

}  // namespace ordeal::tools
