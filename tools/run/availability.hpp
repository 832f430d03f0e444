#pragma once
// For how much of the time a cluster served its clients. Time counts, not operations: clients that
// wait ask for little, so an outage of half a run is a small share of what was asked.
//
// A client is served when the object answers: with ok, or with a no of its own, as to a cas of
// another value. A timeout, too few replicas or no leader is no answer. An outage lasts from when
// somebody begins to wait until somebody is served, or nobody waits any more: while nobody asks
// there is no outage, but a pause between two waits that were both in vain belongs to it. What an
// answer takes is no outage: nothing counts that is shorter than half a second, or than three times
// the median of the run's answers, unless less is allowed. Nor does a cluster's start: up to a
// second before the first answer. The answer that a blocking operation must keep waiting (for a
// held lock, say) counts as service: see ClientOptions::on_blocked.

#include <optional>
#include <vector>

#include "sim/core/time.hpp"

namespace ordeal::tools {

/// The interval during which a client waited for one operation, and whether it was served.
struct Waiting {
  sim::Time began{};
  sim::Time ended{};
  bool is_served = false;
};

/// An interval during which clients were waiting and none was served.
struct Outage {
  sim::Time began{};
  sim::Time ended{};
  sim::Duration length() const { return ended - began; }
};

/// The availability of one run. `measured` is the length of the run, excluding startup.
struct Availability {
  sim::Duration measured{};
  sim::Duration down{};         ///< total length of the outages
  std::vector<Outage> outages;  ///< in chronological order
  /// Returns the longest outage, or nullopt if there was none.
  std::optional<Outage> longest() const;
};

/// Computes availability up to `end`. If `allowed` (the longest permitted outage) is below the
/// usual threshold, it becomes the threshold, so that every longer outage is reported.
Availability availability_of(const std::vector<Waiting>& waits, sim::Time end,
                             std::optional<sim::Duration> allowed = std::nullopt);

}  // namespace ordeal::tools
