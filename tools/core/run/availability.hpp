#pragma once
// Measures the fraction of time during which a cluster served its clients. It counts time, not
// operations: blocked clients send few requests, so even a long outage affects few operations.
//
// A client is served when it gets ok or an application-level rejection, such as a cas mismatch. A
// timeout, too few replicas or a missing leader does not count. An outage starts when a client
// begins to wait, and ends when any client is served or no client is waiting. Idle time is not an
// outage, unless it lies between two unsuccessful waits. Normal latency is not an outage either:
// gaps shorter than half a second or three times the run's median latency are ignored, unless the
// check sets a lower limit. Startup is also ignored, for up to a second before the first response.
// A response that makes a blocking operation keep waiting (e.g. for a held lock) counts as
// service: see ClientOptions::on_blocked.

#include <optional>
#include <vector>

#include "sim/core/time.hpp"

namespace ordeal::tools {

/// The interval during which a client waited for one operation, and whether it was served.
struct ClientWait {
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

/// Returns the outage in which `waits` end, however short it is, or nullopt if no client waited in
/// vain after the last one was served.
std::optional<Outage> final_outage(const std::vector<ClientWait>& waits);

/// The availability of one run. `measured` is the length of the run, excluding startup.
struct Availability {
  sim::Duration measured{};
  sim::Duration down{};         ///< total length of the outages
  std::vector<Outage> outages;  ///< in chronological order
  /// Returns the longest outage, or nullopt if there was none.
  std::optional<Outage> longest() const;
};

/// Computes availability up to `end`. If `allowed` (the longest permitted outage) is below the
/// usual threshold, it becomes the threshold, so that every longer outage is reported. The time
/// before `begin` is ignored. REQUIRES: `begin` is at most `end`.
Availability availability_of(const std::vector<ClientWait>& waits, sim::Time end,
                             std::optional<sim::Duration> allowed = std::nullopt,
                             sim::Time begin = {});

}  // namespace ordeal::tools
