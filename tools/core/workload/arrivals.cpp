#include "tools/core/workload/arrivals.hpp"

#include <algorithm>

namespace ordeal::tools {

std::optional<sim::Duration> last_load_change(const Arrivals& arrivals, sim::Duration end) {
  std::optional<sim::Duration> last;
  const auto add = [&](sim::Duration at) {
    if (at < end && (!last || at > *last)) last = at;
  };
  for (std::size_t i = 1; i < arrivals.profile.size(); ++i) {
    const Arrivals::Point& point = arrivals.profile[i];
    if (point.per_minute != arrivals.profile[i - 1].per_minute) add(point.at);
  }
  for (const Arrivals::Burst& burst : arrivals.bursts) add(burst.at);
  return last;
}

ArrivalSchedule::ArrivalSchedule(const std::vector<Arrivals::Point>& profile, sim::Duration end) {
  constexpr std::int64_t kRampSteps = 100;
  Arrivals::Point previous;
  for (const Arrivals::Point& point : profile) {
    const std::int64_t rise = point.is_ramp ? (point.per_minute - previous.per_minute) * 1000 : 0;
    for (std::int64_t step = 1; rise != 0 && step < kRampSteps; ++step) {
      segments_.push_back({previous.at + (point.at - previous.at) / kRampSteps * step,
                           previous.per_minute * 1000 + rise * (2 * step - 1) / (2 * kRampSteps)});
    }
    segments_.push_back({point.at, previous.per_minute * 1000 + rise - rise / (2 * kRampSteps)});
    previous = point;
  }
  segments_.push_back({end, previous.per_minute * 1000});
  for (Segment& segment : segments_) segment.end = std::min(segment.end, end);
}

std::optional<sim::Time> ArrivalSchedule::next(sim::Duration unit_gap) {
  constexpr std::int64_t kUnitRate = 60'000;
  constexpr sim::Duration kGapMax = std::chrono::hours(24);  // An override may ask for more.
  // The product of a time and a rate, which the segments use up.
  std::int64_t work = std::clamp(unit_gap, {}, kGapMax).count() * kUnitRate + remainder_;
  for (; current_ < segments_.size(); ++current_) {
    const auto [end, rate] = segments_[current_];
    if (rate != 0 && work / rate < (end - now_).count()) {
      now_ += sim::Duration(work / rate);
      remainder_ = work % rate;
      return sim::Time{now_};
    }
    work -= (end - now_).count() * rate;
    now_ = end;
  }
  return std::nullopt;
}

}  // namespace ordeal::tools
