#pragma once
// Estimates the failure rate of a run that is resumed with new seeds from several points in time,
// and finds the interval in which that rate rose.

#include <optional>
#include <vector>

#include "tools/analysis/explain/continuations.hpp"

namespace ordeal::tools {

/// Bounds of a failure rate in whole percent, rounded outwards.
struct RateInterval {
  int low_percent = 0;
  int high_percent = 100;
};

/// Returns the exact two-sided 95% confidence interval of the rate at which continuations fail
/// (C. Clopper and E. Pearson 1934). It is computed with integers, and is the same on any machine.
RateInterval confidence_interval(const ContinuationRate& sample);

/// Returns true if the confidence interval of `a` lies below that of `b`.
bool is_significantly_lower(const ContinuationRate& a, const ContinuationRate& b);

/// The failure rate as a function of the time at which the run is reseeded, and its two key points.
struct FailureProbability {
  std::vector<ContinuationRate> samples;  ///< all samples in time order; the last always fails
  /// the last sample at which at least 25% pass and whose rate is significantly lower than that of
  /// `inevitable`; if there is none, the first sample
  ContinuationRate uncertain;
  ContinuationRate
      inevitable;  ///< the first sample from which all continuations that were tried fail
};

/// Samples the failure rate at instants up to `violated_at`, by which the run had violated
/// `property`. Samples are evenly spaced at first, then refined around the key points down to one
/// millisecond, or a sixteenth of the time for unmodified servers. The rate need not be monotonic.
/// Returns nullopt if some continuation from `violated_at` passes or the search was cut short.
/// Even then, `on_sample` has received each complete sample, as soon as it was known.
std::optional<FailureProbability> find_failure_probability(
    const Scenario& scenario, const protocols::ProtocolSpec& spec, const RunOptions& options,
    const FailurePattern& failure, sim::Time violated_at,
    const ContinuationOptions& continuation_options,
    const std::function<void(const ContinuationRate&)>& on_sample = {});

}  // namespace ordeal::tools
