#pragma once
// Decides whether a run stays within the faults and the timing that the user has asked a system to
// tolerate. Shrinking prefers simple faults, so it may turn a short delay into an endless one, and
// a correct fix for a partially synchronous network need not survive that.

#include <optional>
#include <string>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns a phrase such as "a longer pause" for the first fault of `run` that neither
/// `original` nor the protocol's FuzzSpec allows, or nullopt if there is none.
std::optional<std::string> find_harsher_fault(const Scenario& run, const Scenario& original);

/// Like find_harsher_fault(). Without a FuzzSpec, any other setting, latency or message order may
/// be harsher too.
/// Returns nullopt if `sim fuzz` drew `original` for external programs, because other draws may
/// allow more.
std::optional<std::string> find_harsher_condition(const Scenario& run, const Scenario& original);

}  // namespace ordeal::tools
