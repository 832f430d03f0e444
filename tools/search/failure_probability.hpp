#pragma once
// Finds the point in a run after which its failure was inevitable, and the failure rate over time
// leading up to that point.

#include <optional>
#include <vector>

#include "tools/search/continuations.hpp"

namespace ordeal::tools {

/// The failure rate as a function of the time at which the run is reseeded, and its two key points.
struct FailureProbability {
  std::vector<FailureRate> samples;  ///< all samples in time order; the last always fails
  /// the last sample at which at least 25% pass; if there is none, the first sample
  FailureRate uncertain;
  FailureRate inevitable;  ///< the first sample from which all continuations fail
};

/// Samples the failure rate at instants up to `violated_at`, by which the run had violated
/// `property`. Samples are evenly spaced at first, then refined around the key points down to one
/// millisecond, or a sixteenth of the time for unmodified servers. The rate need not be monotonic.
/// Returns nullopt if the failure was not certain by `violated_at` or the search was cut short.
std::optional<FailureProbability> find_failure_probability(
    const Scenario& scenario, const protocols::ProtocolSpec& spec, const RunOptions& options,
    const Expectation& property, sim::Time violated_at,
    const ContinuationOptions& continuation_options);

}  // namespace ordeal::tools
