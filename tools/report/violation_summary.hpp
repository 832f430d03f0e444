#pragma once
// Summarizes a violation in two or three sentences.

#include <string>

#include "tools/run/run_record.hpp"
#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

/// The scenario and run record of a minimal counterexample.
struct MinimalCounterexample {
  const Scenario& scenario;
  const RunRecord& record;
};

/// Returns the checker's explanation of the violation in `record`, followed by the conditions that
/// trigger it: the minimal counterexample `counterexample` or, if `counterexample` is null, the
/// faults known to be necessary. Returns an empty string if the verdict is not a violation.
std::string violation_summary(const RunRecord& record, const MinimalCounterexample* counterexample);

}  // namespace ordeal::tools
