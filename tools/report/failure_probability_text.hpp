#pragma once
// Formats the analysis of when a run's failure became inevitable.

#include <string>

#include "tools/run/run.hpp"
#include "tools/search/failure_probability.hpp"
#include "tools/support/style.hpp"

namespace ordeal::tools {

/// Returns a bar chart of the failure rate when the run is resumed with new seeds from each point
/// in time. The chart is followed by the interval in which the failure became inevitable, and by
/// the faults and role changes of the original run, `result`, in that interval.
std::string failure_probability_text(const Style& style, const FailureProbability& probability,
                                     const RunResult& result);

}  // namespace ordeal::tools
