#include "tools/run/availability.hpp"

#include <algorithm>

namespace ordeal::tools {
namespace {

constexpr sim::Duration kShortestOutage = std::chrono::milliseconds(500);
constexpr sim::Duration kLongestWait = sim::Duration::max();
constexpr sim::Duration kStart = std::chrono::seconds(1);

// The interval between two consecutive responses, and the part of it in which clients waited
// without being served.
struct UnavailablePeriod {
  sim::Time began;
  sim::Time ended;
  std::optional<Outage> waited = {};
};

// Returns the longest wait that still counts as normal latency.
sim::Duration latency_threshold(const std::vector<Waiting>& waits) {
  std::vector<sim::Duration> spans;
  for (const Waiting& wait : waits) {
    if (wait.is_served) spans.push_back(wait.ended - wait.began);
  }
  if (spans.empty()) return kShortestOutage;
  const auto median = spans.begin() + static_cast<std::ptrdiff_t>(spans.size() / 2);
  std::nth_element(spans.begin(), median, spans.end());
  return std::max(kShortestOutage, 3 * *median);
}

// Returns the gaps between responses that exceed `threshold`, in chronological order. The
// first gap begins at the end of cluster startup and is included whatever its length.
std::vector<UnavailablePeriod> silences_of(const std::vector<Waiting>& waits, sim::Time end,
                                           sim::Duration threshold) {
  std::vector<sim::Time> answers;
  for (const Waiting& wait : waits) {
    if (wait.is_served && wait.ended < end) answers.push_back(wait.ended);
  }
  answers.push_back(end);
  std::sort(answers.begin(), answers.end());
  std::vector<UnavailablePeriod> silences;
  sim::Time before = std::min(answers.front(), sim::Time{} + kStart);
  for (const sim::Time answer : answers) {
    if (answer - before > threshold || silences.empty()) silences.push_back({before, answer});
    before = answer;
  }
  return silences;
}

}  // namespace

std::optional<Outage> Availability::longest() const {
  const auto found = std::ranges::max_element(outages, {}, &Outage::length);
  return found == outages.end() ? std::nullopt : std::optional(*found);
}

Availability availability_of(const std::vector<Waiting>& waits, sim::Time end,
                             std::optional<sim::Duration> allowed) {
  const sim::Duration threshold =
      std::min(latency_threshold(waits), allowed.value_or(kLongestWait));
  std::vector<UnavailablePeriod> silences = silences_of(waits, end, threshold);
  for (const Waiting& wait : waits) {
    if (wait.is_served && wait.ended - wait.began <= threshold) continue;
    const auto is_over = [&](const UnavailablePeriod& silence) {
      return silence.ended <= wait.began;
    };
    auto silence = std::partition_point(silences.begin(), silences.end(), is_over);
    for (; silence != silences.end() && silence->began < wait.ended; ++silence) {
      const Outage part{std::max(wait.began, silence->began), std::min(wait.ended, silence->ended)};
      Outage& all = silence->waited ? *silence->waited : silence->waited.emplace(part);
      all = {std::min(all.began, part.began), std::max(all.ended, part.ended)};
    }
  }
  // A wait that began before the outage ended extends the outage until that wait ends, even if the
  // client was eventually served.
  for (const Waiting& wait : waits) {
    const auto is_over = [&](const UnavailablePeriod& silence) {
      return silence.ended < wait.ended;
    };
    const auto silence = std::partition_point(silences.begin(), silences.end(), is_over);
    if (silence == silences.end() || !silence->waited) continue;
    Outage& all = *silence->waited;
    if (wait.began <= all.ended && wait.ended > all.ended) all.ended = wait.ended;
  }
  Availability found;
  found.measured = end - silences.front().began;
  for (const UnavailablePeriod& silence : silences) {
    if (!silence.waited || silence.waited->length() <= threshold) continue;
    found.down += silence.waited->length();
    found.outages.push_back(*silence.waited);
  }
  return found;
}

}  // namespace ordeal::tools
