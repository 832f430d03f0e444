#include "tools/core/run/availability.hpp"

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
sim::Duration latency_threshold(const std::vector<ClientWait>& waits) {
  std::vector<sim::Duration> spans;
  for (const ClientWait& wait : waits) {
    if (wait.is_served) spans.push_back(wait.ended - wait.began);
  }
  if (spans.empty()) return kShortestOutage;
  const auto median = spans.begin() + static_cast<std::ptrdiff_t>(spans.size() / 2);
  std::nth_element(spans.begin(), median, spans.end());
  return std::max(kShortestOutage, 3 * *median);
}

// Returns the gaps between responses that exceed `threshold`, in chronological order. The
// first gap begins at the end of cluster startup and is included regardless of its length.
std::vector<UnavailablePeriod> response_gaps(const std::vector<ClientWait>& waits, sim::Time begin,
                                             sim::Time end, sim::Duration threshold) {
  std::vector<sim::Time> response_times;
  for (const ClientWait& wait : waits) {
    if (wait.is_served && wait.ended >= begin && wait.ended < end)
      response_times.push_back(wait.ended);
  }
  response_times.push_back(end);
  std::sort(response_times.begin(), response_times.end());
  std::vector<UnavailablePeriod> gaps;
  sim::Time before = std::min(response_times.front(), sim::Time{} + kStart);
  before = std::max(before, begin);
  for (const sim::Time response_time : response_times) {
    if (response_time - before > threshold || gaps.empty()) gaps.push_back({before, response_time});
    before = response_time;
  }
  return gaps;
}

}  // namespace

std::optional<Outage> Availability::longest() const {
  const auto found = std::ranges::max_element(outages, {}, &Outage::length);
  return found == outages.end() ? std::nullopt : std::optional(*found);
}

Availability availability_of(const std::vector<ClientWait>& waits, sim::Time end,
                             std::optional<sim::Duration> allowed, sim::Time begin) {
  const sim::Duration threshold =
      std::min(latency_threshold(waits), allowed.value_or(kLongestWait));
  std::vector<UnavailablePeriod> gaps = response_gaps(waits, begin, end, threshold);
  for (const ClientWait& wait : waits) {
    if (wait.is_served && wait.ended - wait.began <= threshold) continue;
    const auto is_over = [&](const UnavailablePeriod& gap) { return gap.ended <= wait.began; };
    auto gap = std::partition_point(gaps.begin(), gaps.end(), is_over);
    for (; gap != gaps.end() && gap->began < wait.ended; ++gap) {
      const Outage part{std::max(wait.began, gap->began), std::min(wait.ended, gap->ended)};
      Outage& all = gap->waited ? *gap->waited : gap->waited.emplace(part);
      all = {std::min(all.began, part.began), std::max(all.ended, part.ended)};
    }
  }
  // A wait that began before the outage ended extends the outage until that wait ends, even if the
  // client was eventually served.
  for (const ClientWait& wait : waits) {
    const auto is_over = [&](const UnavailablePeriod& gap) { return gap.ended < wait.ended; };
    const auto gap = std::partition_point(gaps.begin(), gaps.end(), is_over);
    if (gap == gaps.end() || !gap->waited) continue;
    Outage& all = *gap->waited;
    if (wait.began <= all.ended && wait.ended > all.ended) all.ended = wait.ended;
  }
  Availability found;
  found.measured = end - gaps.front().began;
  for (const UnavailablePeriod& gap : gaps) {
    if (!gap.waited || gap.waited->length() <= threshold) continue;
    found.down += gap.waited->length();
    found.outages.push_back(*gap.waited);
  }
  return found;
}

std::optional<Outage> final_outage(const std::vector<ClientWait>& waits) {
  sim::Time served{};
  for (const ClientWait& wait : waits) {
    if (wait.is_served) served = std::max(served, wait.ended);
  }
  Outage outage{sim::kEndOfTime, served};
  for (const ClientWait& wait : waits) {
    if (wait.ended <= served) continue;
    outage = {std::min(outage.began, std::max(served, wait.began)),
              std::max(outage.ended, wait.ended)};
  }
  return outage.ended > served ? std::optional(outage) : std::nullopt;
}

}  // namespace ordeal::tools
