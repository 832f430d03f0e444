#pragma once
// Generates the HTML report of a run on demand, for `sim open` and `sim ui`.

#include <cstdint>
#include <string>

#include "tools/app/validated_scenario.hpp"

namespace ordeal::tools {

/// Runs the scenario with `seed` and returns its HTML report, as `sim run` would generate it.
std::string html_report_of(const ValidatedScenario& validated, std::uint64_t seed);

}  // namespace ordeal::tools
