#pragma once
// Formats the analysis of when a run's failure became likely.

#include <string>

#include "tools/analysis/explain/failure_probability.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {

/// Returns a bar chart of the failure rate when the run is resumed with new seeds from each point
/// in time, with 95% confidence intervals. If the samples show that the rate rose, the chart is
/// followed by that interval of time, and by the faults and role changes of
/// `result` within it.
std::string failure_probability_text(const Style& style, const FailureProbability& probability,
                                     const RunResult& result);

/// Returns only the bar chart, for the run with `seed`. REQUIRES: `samples` is not empty.
std::string failure_rates_text(const Style& style, const std::vector<ContinuationRate>& samples,
                               std::uint64_t seed);

}  // namespace ordeal::tools
