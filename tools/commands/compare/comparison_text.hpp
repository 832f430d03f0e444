#pragma once
// Formats the comparison of two runs, or of two scenarios over many seeds: how the scenarios
// differ, how the metrics differ, and where the traces diverge.

#include <optional>
#include <string>
#include <vector>

#include "tools/analysis/html/metric_comparison.hpp"
#include "tools/commands/compare/difference.hpp"
#include "tools/commands/compare/trace_divergence.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {

/// Returns one line per differing scenario key, or a line saying that the scenarios are identical.
std::string differences_text(const Style& style, const std::vector<ScenarioDifference>& all);

/// Returns a table of metrics headed by `title`. `seeds` is the number of runs on each side.
std::string metrics_table(const std::string& title, const std::vector<ComparedMetric>& all,
                          std::uint64_t seeds);

/// Returns the events around the first divergence of two traces, and the node states just before
/// it. If `divergence` is empty, reports that all `events` events are identical.
std::string describe_divergence(const std::optional<Divergence>& divergence, std::uint64_t events);

}  // namespace ordeal::tools
