#pragma once
// Describes the comparison of two runs, or of two scenarios over many seeds, for `--json`.

#include "tools/commands/compare/comparison_text.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// Returns the members "differences" and "metrics". Each of their elements has the values "a" and
/// "b", which are null if that side lacks the key or the metric.
Json differences_json(const std::vector<ScenarioDifference>& differences,
                      const std::vector<ComparedMetric>& metrics);

/// Returns the first differing "event" with its context, or null if the traces are identical.
Json divergence_json(const std::optional<Divergence>& divergence);

}  // namespace ordeal::tools
