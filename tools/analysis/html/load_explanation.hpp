#pragma once
// Explains the violation of a load check, such as goodput or latency. No single request shows such
// a failure, so the report opens on charts.

#include <optional>
#include <string>

#include "tools/analysis/html/charts.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Returns the load check that determines the run's violation, or null.
const Check* violated_load_check(const RunResult& result);

/// Returns the end of the first request of the worst period in which requests failed or were late,
/// or nullopt if there is no such period. REQUIRES: violated_load_check(result).
std::optional<sim::Time> degradation_time(const Scenario& scenario, const RunResult& result);

/// Returns the HTML of the charts, the faults, the worst period and the protocol's tables.
/// REQUIRES: violated_load_check(run.result).
std::string load_explanation_html(const ChartedRun& run, const RunRecord& record);

}  // namespace ordeal::tools
