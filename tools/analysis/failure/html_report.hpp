#pragma once
// Generates the HTML report of a run on demand, for `sim open` and `sim ui`.

#include <cstdint>
#include <optional>
#include <string>

#include "tools/core/session/validated_scenario.hpp"

namespace ordeal::tools {

/// Runs the scenario with `seed` and returns its HTML report, as `sim run` would generate it.
/// `shrunk` is the result of an earlier `sim shrink`, if any. External programs are too slow to be
/// shrunk here, so without it their report explains the original run. Other failures are shrunk
/// with `processes` worker processes.
std::string html_report_of(const ValidatedScenario& validated, std::uint64_t seed,
                           const std::optional<Scenario>& shrunk = {},
                           int processes = processor_count());

/// Like html_report_of(), but returns only the diagram that explains the failure, as an SVG file.
/// Returns nullopt if the run has neither a violation nor a crash.
std::optional<std::string> svg_report_of(const ValidatedScenario& validated, std::uint64_t seed,
                                         const std::optional<Scenario>& shrunk = {},
                                         int processes = processor_count());

}  // namespace ordeal::tools
