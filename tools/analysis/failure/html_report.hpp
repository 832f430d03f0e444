#pragma once
// Generates the HTML report of a run on demand, for `sim open` and `sim ui`.

#include <cstdint>
#include <optional>
#include <string>

#include "tools/core/session/validated_scenario.hpp"

namespace ordeal::tools {

/// The complete page, or only the diagram that explains the failure.
enum class ReportFormat : std::uint8_t { html, svg };

/// Runs the scenario with `seed` and returns its report, as `sim run` would generate it.
/// `shrunk_file` has the result of an earlier `sim shrink`, if any. External programs are too slow
/// to be shrunk here, so without it their report explains the original run. Other failures are
/// shrunk with `processes` worker processes. There is no SVG diagram without a violation or a
/// crash. If `validated.file` is empty, the report has no command that repeats the run. Stores the
/// digest of the run in `*digest`, unless that is null.
std::optional<std::string> render_run_report(ReportFormat format,
                                             const ValidatedScenario& validated, std::uint64_t seed,
                                             const std::string& shrunk_file = "",
                                             int processes = processor_count(),
                                             std::uint64_t* digest = nullptr);

}  // namespace ordeal::tools
