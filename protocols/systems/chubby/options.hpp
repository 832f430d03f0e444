#pragma once
// Defines the configuration of a Chubby cell and its safety rules.

#include "protocols/algorithms/consensus/group.hpp"
#include "protocols/lib/fenced_files.hpp"

namespace ordeal::protocols::chubby {

/// Each broken variant sets one rule to false. With all true, the system is correct.
struct Rules : fenced_files::Rules {
  /// A write waits until each caching client has acknowledged, or its lease has expired.
  bool write_waits_for_caches = true;
  bool absence_is_invalidated = true;       ///< The master also tracks clients that found no file.
  bool written_file_is_uncacheable = true;  ///< A file is not cached while a write is pending.
  bool expiry_invalidates = true;  ///< Deleting an ephemeral file invalidates it like a write.
  bool overtaken_reply_is_not_cached = true;  ///< An invalidation also covers reads in flight.
  bool jeopardy_disables_cache = true;
  bool lease_counts_from_request = true;  ///< The client assumes that the reply took all the time.
  bool extension_needs_quorum = true;     ///< A master confirms its role before it extends a lease.
  bool failover_extends_leases = true;    ///< A new master assumes that all leases have just begun.
  bool failover_flushes_caches = true;    ///< A new master assumes that clients cache every file.
  bool epoch_is_checked = true;           ///< A master rejects calls meant for an earlier master.
  bool locks_are_delayed = true;          ///< An ended session keeps its locks for the lock-delay.
  bool change_applies_once = true;        ///< A retry gets the reply to the original request.
};

/// The largest error in the rate of a clock that leases tolerate, in parts per million.
inline constexpr std::int64_t kDriftMaxPpm = 10'000;

/// The configuration of one cell, which its replicas and clients share. The paper's durations are
/// 12 s, 45 s and up to 1 min.
struct Cell {
  consensus::Group group = {"", {}, {.algorithm = consensus::Algorithm::paxos}};
  sim::Duration session_lease = std::chrono::seconds(1);
  sim::Duration grace_period = std::chrono::seconds(4);
  sim::Duration lock_delay = std::chrono::milliseconds(500);
  Rules rules;

  /// Returns how long before the end of a lease the master replies to a KeepAlive.
  sim::Duration renewal_margin() const { return session_lease / 3; }
};

}  // namespace ordeal::protocols::chubby
