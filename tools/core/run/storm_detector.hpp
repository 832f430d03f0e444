#pragma once
// Stops a run whose traffic grows without bound, and names the message type (NODE009). Such a run
// would otherwise take hours, or all memory, to reach its event limit.
//
// A high rate alone is not a storm, and neither is a burst. The detector divides the most recent
// deliveries, at least 131,072, into four quarters of equal size. It reports a storm if
// - the delivery rate rose in every quarter, for at least 100 network latencies, until one node
//   received more than 20,000 messages per second (as when responses are answered), or
// - the number of pending events rose in every quarter to more than 100,000 (as when every message
//   is forwarded to several nodes).
// It uses only virtual time and counts, and adds no event to a run that it does not stop.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/world.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

class StormDetector {
 public:
  /// Watches the messages of `world`, unless the scenario has raised `limits.events` and so
  /// declares that it needs very many events. REQUIRES: `world` does not run after this is
  /// destroyed.
  StormDetector(sim::World& world, const Scenario& scenario);
  StormDetector(const StormDetector&) = delete;
  StormDetector& operator=(const StormDetector&) = delete;

  /// Adds the most frequent message type to a livelock that consists of messages. On a network
  /// without latency, a storm is a livelock. Leaves other failures unchanged.
  void explain_livelock(sim::Failure& failure) const;

 private:
  /// The state after a fixed number of deliveries, a *window*.
  struct Sample {
    sim::Time time;
    std::uint64_t pending_events = 0;
  };
  /// The deliveries of one window.
  struct Tally {
    std::map<std::string_view, std::uint64_t> by_type;
    std::map<sim::NodeId, std::uint64_t> by_receiver;
  };

  void end_window();
  // These describe the growth over the last four quarters of `quarter` windows each. They return an
  // empty string if it is not that of a storm.
  std::string rate_growth(std::size_t quarter) const;
  std::string backlog_growth(std::size_t quarter) const;
  const Sample& windows_ago(std::size_t count) const {
    return samples_[samples_.size() - 1 - count];
  }
  void fail(const std::string& growth);

  sim::World& world_;
  const sim::Duration latency_;
  const bool is_open_loop_;  // A rising rate may then be the offered load, or its retries.
  std::uint64_t delivered_ = 0;
  std::vector<Sample> samples_;
  bool is_heavy_ = false;  // Tallies cost time, so they are kept only while traffic is heavy.
  Tally current_;
  Tally previous_;
};

}  // namespace ordeal::tools
