#pragma once
// Determines and describes what the runs of `sim fuzz` have exercised.

#include <string>

#include "tools/analysis/fuzz/fuzzer.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Returns the failpoints, setting values and kinds of fault that `fuzzer` can reach, all marked as
/// not reached.
Coverage reachable_by(const Fuzzer& fuzzer);

/// Returns what one run of the drawn `scenario` has reached, and its `sometimes` properties.
Coverage reached_in(const Fuzzer& fuzzer, const Scenario& scenario, const RunResult& result);

/// Returns the lines of the summary about `coverage`, and about what `fuzzer` never varies.
std::string coverage_text(const Fuzzer& fuzzer, const Coverage& coverage);

/// Describes the cluster, settings and workload of a drawn scenario, for the report of its run.
protocols::Diagnostic drawn_configuration(const Scenario& scenario,
                                          const protocols::ProtocolSpec& spec);

}  // namespace ordeal::tools
