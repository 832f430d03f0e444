#include "protocols/systems/spanner/true_time.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>

#include "protocols/systems/spanner/events.hpp"

namespace ordeal::protocols::spanner {

TimeMaster::TimeMaster(sim::Node& node, const Options& options) : node_(node), options_(options) {}

Timestamp TimeMaster::reference_offset() const {
  return wall_time(node_) - node_.clock().monotonic().count();
}

std::optional<Interval> TimeMaster::on(const GetTime&, sim::NodeId) {
  const Timestamp error = options_.uncertainty.count();
  const bool has_diverged = std::abs(reference_offset() - initial_offset_) > error;
  if (has_diverged && options_.rules.master_evicts_itself) return std::nullopt;
  return Interval{wall_time(node_) - error, wall_time(node_) + error};
}

TrueTime::TrueTime(sim::Node& node, const Options& options)
    : node_(node),
      options_(options),
      wrong_masters_max_(
          options.rules.wrong_masters_are_outvoted ? (options.time_masters.size() - 1) / 2 : 0),
      synchronized_(node) {
  if (options.has_hybrid_clocks()) return;
  for (const sim::NodeId master : options.time_masters) {
    node.spawn("poll", [this, master] { poll(master); });
  }
  synchronized_.wait([&] { return is_synchronized_; });
}

void TrueTime::poll(sim::NodeId master) {
  while (true) {
    const sim::Duration sent_at = node_.clock().monotonic();
    std::optional<Interval> reply = node_.call(master, GetTime{}, options_.rpc_timeout);
    if (is_synchronized_) {
      const Interval before = now();
      node_.emit(TimePolled{before, sim::Duration((before.latest - before.earliest) / 2)});
    }
    if (reply) {
      // The master may have read its clock at any moment of the round trip.
      const sim::Duration round_trip = node_.clock().monotonic() - sent_at;
      reply->latest += round_trip.count() + drift_during(round_trip);
      samples_[master] = {*reply, sent_at + round_trip};
      is_synchronized_ = is_synchronized_ || masters_agree();
      synchronized_.notify_all();
    }
    node_.sleep(is_synchronized_ ? options_.poll_interval : options_.rpc_timeout);
  }
}

// Returns true if some instant lies in more intervals than there can be wrong masters.
bool TrueTime::masters_agree() const {
  return std::ranges::any_of(samples_, [&](const auto& candidate) {
    const Timestamp instant = extrapolate(candidate.second).earliest;
    const auto votes = std::ranges::count_if(samples_, [&](const auto& sample) {
      const Interval interval = extrapolate(sample.second);
      return interval.earliest <= instant && instant <= interval.latest;
    });
    return static_cast<std::size_t>(votes) > wrong_masters_max_;
  });
}

// A variant of Marzullo's algorithm (U. Schmid and K. Schossmaier, 2001). If up to f masters are
// wrong, one of the f + 1 tightest bounds on each side is right, so the loosest of them holds.
Interval TrueTime::now() const {
  if (options_.has_hybrid_clocks()) return {wall_time(node_), wall_time(node_)};
  std::vector<Interval> intervals;
  intervals.reserve(samples_.size());
  for (const auto& [master, sample] : samples_) intervals.push_back(extrapolate(sample));
  std::ranges::sort(intervals, std::greater{}, &Interval::earliest);
  const Timestamp earliest = intervals[wrong_masters_max_].earliest;
  std::ranges::sort(intervals, {}, &Interval::latest);
  return {earliest, intervals[wrong_masters_max_].latest};
}

Interval TrueTime::extrapolate(const Sample& sample) const {
  const sim::Duration elapsed = node_.clock().monotonic() - sample.received_at;
  const Timestamp drift = options_.rules.uncertainty_grows ? drift_during(elapsed) : 0;
  return {sample.interval.earliest + elapsed.count() - drift,
          sample.interval.latest + elapsed.count() + drift};
}

// Returns the greatest difference between `span` on the local clock and its true length, rounded
// up. The worst case is a slow clock.
Timestamp TrueTime::drift_during(sim::Duration span) const {
  const auto ppm = static_cast<std::int64_t>(options_.drift_max_ppm);
  return ((span.count() / 1000 + 1) * ppm / (1'000'000 - ppm) + 1) * 1000;
}

void TrueTime::wait_until_after(Timestamp timestamp) const {
  while (!options_.has_hybrid_clocks()) {
    const sim::Duration left(timestamp - now().earliest);
    if (left < sim::Duration::zero()) return;
    // The next poll may shorten the wait.
    node_.sleep(std::min(left + sim::Duration(2 * drift_during(left)), options_.rpc_timeout));
  }
}

}  // namespace ordeal::protocols::spanner
