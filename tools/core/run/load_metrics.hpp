#pragma once
// Describes a run under load: its metrics, its warnings, and offered load and goodput over time.

#include <string>
#include <vector>

#include "tools/core/run/run_metrics.hpp"

namespace ordeal::tools {

/// Adds the warnings about the load of a checked run. If a load check is violated, also adds a
/// table of offered load, goodput and faults over time to the diagnostics.
void explain_load(const Scenario& scenario, RunResult& result);

/// Returns the requests that `check` selects, with the latency up to which they are good.
/// REQUIRES: it is a load check.
LoadCheck load_selection(const Scenario& scenario, const Check& check);

/// Returns the latency up to which a response counts as goodput in metrics and charts: that of the
/// first check which states one, or else the clients' timeout.
sim::Duration goodput_deadline(const Scenario& scenario);

/// Returns the name of the metric that holds the figure of a load check, such as "check: goodput
/// from 30s (%)".
std::string load_metric_name(const Check& check);

/// The suffix of a metric that is 1 if the figure of a `recovery` check is only a lower bound.
inline constexpr const char* kNeverRecovered = ", never recovered";

/// Returns the metrics of the requests that arrived during `time.run`, followed by the figure of
/// each load check. Returns none unless measures_load(scenario).
std::vector<Metric> load_metrics(const Scenario& scenario, const RunResult& result);

}  // namespace ordeal::tools
