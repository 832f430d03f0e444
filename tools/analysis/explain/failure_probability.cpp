#include "tools/analysis/explain/failure_probability.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <numeric>

namespace ordeal::tools {
namespace {

// How densely a run is sampled.
struct Resolution {
  int first_parts;        // initial samples after time zero
  int parts;              // subdivisions per refined interval
  sim::Duration gap_max;  // an interval of this length is not refined
};

// Without snapshots, a continuation costs a whole run.
Resolution resolution_of(const Scenario& scenario, sim::Time violated_at) {
  if (scenario.traits().rewinding == Rewinding::snapshot)
    return {16, 4, std::chrono::milliseconds(1)};
  return {4, 2, violated_at.time_since_epoch() / 15};
}

bool fails_always(const ContinuationRate& sample) { return sample.failed == sample.continued; }

bool is_uncertain(const ContinuationRate& sample) {
  return sample.failed * 4 <= sample.continued * 3 &&
         is_significantly_lower(sample, {sample.from, sample.continued, sample.continued});
}

// Returns the smallest rate in whole percent at which `count` or fewer events in `trials` have a
// probability of at most 2.5%, or 100 if there is none.
int upper_bound_percent(int count, int trials) {
  constexpr std::uint64_t kCertain = 1'000'000'000'000'000;  // probability 1, in fixed point
  for (std::uint64_t percent = 1; percent < 100; ++percent) {
    std::vector<std::uint64_t> exactly(static_cast<std::size_t>(count) + 1);
    exactly[0] = kCertain;
    for (int trial = 0; trial < trials; ++trial) {
      for (std::size_t k = exactly.size(); k-- > 0;) {
        exactly[k] = (exactly[k] * (100 - percent) + (k > 0 ? exactly[k - 1] * percent : 0)) / 100;
      }
    }
    if (std::reduce(exactly.begin(), exactly.end()) <= kCertain / 40)
      return static_cast<int>(percent);
  }
  return 100;
}

// Appends the instants that divide the interval from `begin` to `end` into `parts` equal parts.
void part(sim::Time begin, sim::Time end, int parts, std::vector<sim::Time>& instants) {
  for (int i = 1; i < parts; ++i) instants.push_back(begin + (end - begin) * i / parts);
}

// The indices of the `uncertain` and `inevitable` samples (see FailureProbability).
struct KeyPoints {
  explicit KeyPoints(const std::vector<ContinuationRate>& samples) : inevitable(samples.size()) {
    while (inevitable > 0 && fails_always(samples[inevitable - 1])) --inevitable;
    uncertain = inevitable;
    while (uncertain > 0 && !is_uncertain(samples[uncertain - 1])) --uncertain;
    if (uncertain > 0) --uncertain;
  }
  std::size_t uncertain;
  std::size_t inevitable;
};

// Returns the instants to sample next. Empty once the intervals after `uncertain` and before
// `inevitable` are small enough.
std::vector<sim::Time> instants_between(const std::vector<ContinuationRate>& samples,
                                        const Resolution& resolution) {
  const KeyPoints key_points(samples);
  std::vector<sim::Time> instants;
  const auto refine = [&](std::size_t gap) {
    const sim::Time begin = samples[gap].from;
    const sim::Time end = samples[gap + 1].from;
    if (end - begin > resolution.gap_max) part(begin, end, resolution.parts, instants);
  };
  if (fails_always(samples[key_points.uncertain])) return instants;
  if (is_uncertain(samples[key_points.uncertain])) refine(key_points.uncertain);
  if (key_points.inevitable - 1 != key_points.uncertain) refine(key_points.inevitable - 1);
  return instants;
}

}  // namespace

RateInterval confidence_interval(const ContinuationRate& sample) {
  return {100 - upper_bound_percent(sample.continued - sample.failed, sample.continued),
          upper_bound_percent(sample.failed, sample.continued)};
}

bool is_significantly_lower(const ContinuationRate& a, const ContinuationRate& b) {
  return confidence_interval(a).high_percent <= confidence_interval(b).low_percent;
}

std::optional<FailureProbability> find_failure_probability(
    const Scenario& scenario, const protocols::ProtocolSpec& spec, const RunOptions& options,
    const FailurePattern& failure, sim::Time violated_at,
    const ContinuationOptions& continuation_options,
    const std::function<void(const ContinuationRate&)>& on_sample) {
  const Resolution resolution = resolution_of(scenario, violated_at);
  std::vector<ContinuationRate> samples;
  std::vector<sim::Time> instants = {sim::Time{}};
  part(sim::Time{}, violated_at, resolution.first_parts, instants);
  instants.push_back(violated_at);
  while (!instants.empty()) {
    // Instants share work only if the run can continue after a snapshot.
    const auto end =
        scenario.traits().rewinding == Rewinding::replay ? instants.begin() + 1 : instants.end();
    for (const ContinuationRate& sample : measure_failure_rates(
             scenario, spec, options, failure, {instants.begin(), end}, continuation_options)) {
      if (sample.continued < continuation_options.tries) return std::nullopt;
      samples.push_back(sample);
      if (on_sample) on_sample(sample);
    }
    instants.erase(instants.begin(), end);
    if (!instants.empty()) continue;
    std::ranges::sort(samples, {}, &ContinuationRate::from);
    if (!fails_always(samples.back())) return std::nullopt;
    instants = instants_between(samples, resolution);
  }
  const KeyPoints key_points(samples);
  const ContinuationRate uncertain = samples[key_points.uncertain];
  // If all continuations fail from the start, ignore an occasional pass at a later instant.
  const ContinuationRate inevitable =
      fails_always(uncertain) ? uncertain : samples[key_points.inevitable];
  return FailureProbability{std::move(samples), uncertain, inevitable};
}

}  // namespace ordeal::tools
