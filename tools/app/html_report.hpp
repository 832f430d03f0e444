#pragma once
// Generates the HTML report of a run on demand, for `sim open` and `sim ui`.

#include <cstdint>
#include <optional>
#include <string>

#include "tools/app/validated_scenario.hpp"

namespace ordeal::tools {

/// Runs the scenario with `seed` and returns its HTML report, as `sim run` would generate it.
std::string html_report_of(const ValidatedScenario& validated, std::uint64_t seed);

/// Like html_report_of(), but returns only the diagram that explains the failure, as an SVG file.
/// Returns nullopt if the run has neither a violation nor a crash.
std::optional<std::string> svg_report_of(const ValidatedScenario& validated, std::uint64_t seed);

}  // namespace ordeal::tools
