#include "tools/analysis/explain/failure_probability_text.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "tools/core/report/violation_context.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kBarColumns = 20;
constexpr std::size_t kBarsMax = 12;
constexpr std::size_t kLinesMax = 8;

std::string seconds(sim::Time time) {
  const std::string text = sim::seconds_text(time.time_since_epoch());
  return std::string(text.size() < 12 ? 12 - text.size() : 0, ' ') + text + "  ";
}

std::string percent_column(int percent) {
  const std::string text = std::to_string(percent) + "%";
  return std::string(4 - text.size(), ' ') + text;
}

std::string bar_line(const Style& style, const ContinuationRate& sample) {
  const auto failed = static_cast<std::size_t>(sample.failed);
  const auto all = static_cast<std::size_t>(std::max(sample.continued, 1));
  const RateInterval interval = confidence_interval(sample);
  std::string bar;
  for (std::size_t i = 0; i < kBarColumns * failed / all; ++i) bar += style.unicode ? "▓" : "#";
  return seconds(sample.from) + percent_column(static_cast<int>(100 * failed / all)) + "  [" +
         percent_column(interval.low_percent) + ", " + percent_column(interval.high_percent) + "]" +
         (bar.empty() ? "" : "  ") + bar + '\n';
}

// Selects the bars to print: both ends of the decisive interval, plus an evenly spaced sample of
// about `kBarsMax` points.
std::vector<ContinuationRate> displayed_samples(const FailureProbability& probability) {
  std::vector<ContinuationRate> samples;
  const std::size_t step = (probability.samples.size() + kBarsMax - 1) / kBarsMax;
  for (std::size_t i = 0; i < probability.samples.size(); ++i) {
    const sim::Time from = probability.samples[i].from;
    if (i % step == 0 || from == probability.uncertain.from ||
        from == probability.inevitable.from) {
      samples.push_back(probability.samples[i]);
    }
  }
  return samples;
}

// Lists the last `kLinesMax` fault events and role changes in [begin, end], in time order.
std::string between(const RunResult& result, sim::Time begin, sim::Time end) {
  std::vector<std::pair<sim::Time, std::string>> lines;
  const auto add = [&](sim::Time time, const std::string& text) {
    if (time >= begin && time <= end) lines.emplace_back(time, text);
  };
  for (const sim::FaultRecord& fault : result.faults) {
    add(fault.began, fault.text);
    if (fault.ended) add(*fault.ended, fault.text + ": " + fault.heal_verb);
  }
  for (const RoleChange& change : result.cluster.roles) {
    add(change.time, change.node + " becomes " + role_text(change, result.cluster.role_number));
  }
  std::ranges::stable_sort(lines, {}, &std::pair<sim::Time, std::string>::first);
  if (lines.size() > kLinesMax) lines.erase(lines.begin(), lines.end() - kLinesMax);
  std::string out;
  for (const auto& [time, text] : lines) out += hanging(seconds(time), text);
  return out;
}

}  // namespace

std::string failure_rates_text(const Style& style, const std::vector<ContinuationRate>& samples,
                               std::uint64_t seed) {
  std::string out = hanging("  ", "Failure rate and its 95% confidence interval when seed " +
                                      std::to_string(seed) + " is resumed with " +
                                      std::to_string(samples.front().continued) + " new seeds:");
  for (const ContinuationRate& sample : samples) out += bar_line(style, sample);
  return out;
}

std::string failure_probability_text(const Style& style, const FailureProbability& probability,
                                     const RunResult& result) {
  const std::string tries = std::to_string(probability.uncertain.continued);
  const ContinuationRate& before = probability.uncertain;
  const ContinuationRate& after = probability.inevitable;
  const int low_percent = confidence_interval(after).low_percent;
  const std::string at_least = "at least " + std::to_string(low_percent) + "%";
  if (before.from == after.from) {
    constexpr int kMostPercent = 80;
    return hanging("  ", "The run also fails with each of " + tries +
                             " other seeds: with 95% confidence, " + at_least +
                             " of all seeds fail.") +
           (low_percent < kMostPercent
                ? ""
                : "  Look for the cause in the scenario rather than in the timing.\n");
  }
  const std::string out = failure_rates_text(style, displayed_samples(probability), result.seed);
  if (!is_significantly_lower(before, after)) {
    return out +
           hanging("  ", "These samples do not show that the failure rate rose at any point.");
  }
  const auto instant = [](sim::Time time) { return sim::seconds_text(time.time_since_epoch()); };
  const std::string happened = between(result, before.from, after.from);
  return out +
         hanging("  ", "The rate rose from at most " +
                           std::to_string(confidence_interval(before).high_percent) + "% at " +
                           instant(before.from) + " to " + at_least + " at " + instant(after.from) +
                           (happened.empty() ? "." : ". In that interval:")) +
         happened;
}

}  // namespace ordeal::tools
