#pragma once
// Implements TrueTime, a clock with bounded uncertainty (J. Corbett et al., "Spanner", 2012,
// section 3). Time masters have a reference such as a GPS receiver, which is modeled by their wall
// clock. Each server polls all masters and extrapolates with its monotonic clock, so its
// uncertainty is a sawtooth that keeps growing while the masters are unreachable.
//
// The interval contains the true time if the server's clock drifts by at most `drift_max_ppm`, and
// fewer than half of the masters answer with an error of more than `uncertainty`.

#include <map>
#include <optional>
#include <vector>

#include "protocols/systems/spanner/messages.hpp"
#include "protocols/systems/spanner/options.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::spanner {

/// Returns the reading of the wall clock of `node`.
inline Timestamp wall_time(const sim::Node& node) {
  return node.clock().wall().time_since_epoch().count();
}

/// The program of a time master.
class TimeMaster {
 public:
  using Handles = sim::Handles<GetTime>;

  TimeMaster(sim::Node& node, const Options& options);
  /// Returns no reply if the reference has diverged from the local clock since the master started.
  std::optional<Interval> on(const GetTime& request, sim::NodeId from);

 private:
  Timestamp reference_offset() const;

  sim::Node& node_;
  const Options options_;
  const Timestamp initial_offset_ = reference_offset();
};

/// The time daemon of one server. With hybrid clocks, it returns the wall clock and never waits.
class TrueTime {
 public:
  /// Starts to poll, and blocks until so many masters agree that one of them must be right.
  TrueTime(sim::Node& node, const Options& options);

  /// Returns TT.now().
  Interval now() const;
  /// Blocks until TT.after(timestamp) is true: the timestamp is then in the past for every server.
  void wait_until_after(Timestamp timestamp) const;

 private:
  struct Sample {
    Interval interval;
    sim::Duration received_at{};  // on the monotonic clock
  };

  void poll(sim::NodeId master);
  bool masters_agree() const;
  Interval extrapolate(const Sample& sample) const;
  Timestamp drift_during(sim::Duration span) const;

  sim::Node& node_;
  const Options& options_;
  const std::size_t wrong_masters_max_;
  std::map<sim::NodeId, Sample> samples_;  // the latest reply of each master
  bool is_synchronized_ = false;           // implies samples_.size() > wrong_masters_max_
  sim::Condition synchronized_;
};

}  // namespace ordeal::protocols::spanner
