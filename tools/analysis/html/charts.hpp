#pragma once
// Renders the metrics of a run as charts over virtual time and as a table. The charts are SVG that
// needs no JavaScript; they stretch with the page without distorting their text. Several runs are
// stacked vertically on a common scale.

#include <string>
#include <vector>

#include "tools/core/run/run.hpp"
#include "tools/core/run/run_metrics.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// One run to chart. The referenced objects are borrowed.
struct ChartedRun {
  std::string name;  ///< For example, "A". Empty if there is only one run.
  const Scenario& scenario;
  const RunResult& result;
  const EventCounts& counts;  ///< Counts over all events of the run.
};

/// Returns an HTML section with charts of latency, operations per second, messages per second and
/// role changes, with faults shaded in the background, followed by a table of metrics. The output
/// is deterministic, and its size is bounded regardless of the number of operations.
/// REQUIRES: `runs` is not empty.
std::string charts_section(const std::vector<ChartedRun>& runs);

/// Returns the HTML of the chart for the violated load `check`, and of a second one for context.
/// Goodput is that of `selection`, whose deadline must be set. The times in `marks` are numbered.
std::string load_failure_charts(const ChartedRun& run, const Check& check,
                                const LoadCheck& selection, const std::vector<sim::Time>& marks);

}  // namespace ordeal::tools
