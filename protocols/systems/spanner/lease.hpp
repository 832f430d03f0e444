#pragma once
// Implements a leader's timed lease and the timestamps that it assigns (Corbett et al. 2012,
// sections 4.1.1 and 4.1.2, and appendix A). The leases of a shard's leaders are disjoint intervals
// of true time, and a leader uses only timestamps below the end of its own. Timestamps therefore
// increase across leaders, and a leader can serve reads without contacting its followers.

#include "protocols/lib/replica.hpp"
#include "protocols/systems/spanner/options.hpp"
#include "protocols/systems/spanner/store.hpp"
#include "protocols/systems/spanner/true_time.hpp"

namespace ordeal::protocols::spanner {

/// The lease of one epoch. All of its state is volatile.
class Lease {
 public:
  /// REQUIRES: `replica` has just begun an epoch.
  Lease(rsm::Replica<Store>& replica, const TrueTime& time, const Options& options)
      : replica_(replica), time_(time), options_(options), epoch_(replica.epoch()) {}

  /// Waits for the previous lease to expire, and then renews this one until the epoch ends.
  void hold();
  /// Blocks until the lease covers the next timestamp, which will exceed `floor`. Returns false on
  /// timeout or if the epoch has ended.
  bool await(Timestamp floor = 0);

  /// Returns a timestamp above TT.now().latest and above all that this shard has used so far.
  /// REQUIRES: await() has succeeded, and the caller has not blocked since.
  Timestamp next_timestamp() { return last_ = present() + 1; }
  /// Prepares for a read at `timestamp`: later timestamps will exceed it, and the lease is extended
  /// if it does not cover it. Does not block.
  void reserve(Timestamp timestamp);
  /// Returns true if no other leader can assign `timestamp` or a lower one.
  bool covers(Timestamp timestamp) const;
  /// Logs soon that later timestamps exceed `timestamp`, for followers. Does not block.
  void close(Timestamp timestamp);

 private:
  const StoreState& state() const { return replica_.machine().state; }
  Timestamp present() const;
  void extend_beyond(Timestamp timestamp);

  rsm::Replica<Store>& replica_;
  const TrueTime& time_;
  const Options& options_;
  const rsm::Epoch epoch_;
  Timestamp end_ = 0;       // 0 until the lease is granted; at most state().lease_end
  Timestamp last_ = 0;      // the highest timestamp that was assigned, read at or closed
  Timestamp to_cover_ = 0;  // the highest timestamp for which a request needs the lease
  Timestamp to_close_ = 0;  // the highest timestamp for which a follower waits; at most last_
};

}  // namespace ordeal::protocols::spanner
