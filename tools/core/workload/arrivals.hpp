#pragma once
// Defines open-loop load: requests arrive on a schedule, whether or not earlier ones have finished.
// Source: Schroeder, Wierman and Harchol-Balter, "Open Versus Closed: A Cautionary Tale", NSDI
// 2006.

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/core/time.hpp"

namespace ordeal::tools {

/// The value of `workload.arrivals`. Rates are totals over all client nodes.
struct Arrivals {
  /// `poisson`: independent, exponentially distributed gaps. `uniform`: equal gaps.
  enum class Process : std::uint8_t { poisson, uniform };
  /// The rate from `at` until the next point. The rate before the first point is 0.
  struct Point {
    sim::Duration at{};
    std::int64_t per_minute = 0;
    bool is_ramp = false;  ///< the rate changes linearly from the previous point to this one
    bool operator==(const Point&) const = default;
  };
  /// Additional requests that arrive at the same instant.
  struct Burst {
    sim::Duration at{};
    std::uint64_t count = 0;
    bool operator==(const Burst&) const = default;
  };

  Process process = Process::poisson;
  std::vector<Point> profile;  ///< in strictly increasing order of time
  std::vector<Burst> bursts;
  /// The limit on outstanding operations, if the scenario states one; see concurrency_of().
  std::optional<std::uint64_t> concurrency;
  bool is_one_per_node = false;  ///< see ProtocolSpec::clients.needs_node_per_client

  bool operator==(const Arrivals&) const = default;
};

/// Returns the time of the last burst or change of rate before `end`, or nullopt if the load is
/// constant until then.
std::optional<sim::Duration> last_load_change(const Arrivals& arrivals, sim::Duration end);

/// Converts arrivals at a rate of one per second into arrivals that follow a profile, by inverting
/// the cumulative rate (Cinlar, "Introduction to Stochastic Processes", 1975). Uses
/// only integers. A ramp is approximated by 100 steps with the same total.
class ArrivalSchedule {
 public:
  /// The schedule ends just before `end`. It does not include bursts.
  ArrivalSchedule(const std::vector<Arrivals::Point>& profile, sim::Duration end);

  /// Returns the time of the next arrival, or nullopt if there is none. `unit_gap` is the gap that
  /// would precede it at a rate of one per second.
  std::optional<sim::Time> next(sim::Duration unit_gap);

 private:
  struct Segment {
    sim::Duration end;
    std::int64_t rate;  // in thousandths of a request per minute
  };

  std::vector<Segment> segments_;
  std::size_t current_ = 0;
  sim::Duration now_{};
  std::int64_t remainder_ = 0;  // the part of the last gap that was below a nanosecond
};

}  // namespace ordeal::tools
