#include "protocols/systems/spanner/lease.hpp"

#include <algorithm>

#include "protocols/systems/spanner/events.hpp"

namespace ordeal::protocols::spanner {

// The epoch fences all earlier leaders out of the log, so `old_end` is final. An earlier leader may
// still be running, and may serve reads below it that this leader never hears of. Hybrid clocks
// cannot detect that this time has passed, so they advance past it instead.
void Lease::hold() {
  const Timestamp old_end = state().lease_end;
  if (options_.rules.waits_for_old_lease) time_.wait_until_after(old_end);
  if (options_.has_hybrid_clocks() && options_.rules.starts_above_old_lease)
    last_ = std::max(last_, old_end);
  while (true) {
    last_ = present();
    const Timestamp end = std::max(last_, to_cover_) + options_.lease.count();
    if (!replica_.propose(epoch_, ExtendLease{last_, end})) return;
    end_ = end;
    replica_.node().emit(LeaseHeld{epoch_, end_});
    replica_.changed().notify_all();
    replica_.changed().wait(options_.lease / 2, [&] {
      return !replica_.leads(epoch_) || to_cover_ >= end_ || to_close_ > state().closed;
    });
  }
}

Timestamp Lease::present() const {
  return std::max({last_, state().closed, state().last_commit, time_.now().latest});
}

bool Lease::await(Timestamp floor) {
  last_ = std::max(last_, floor);
  extend_beyond(present());
  const bool is_in_time = replica_.changed().wait(
      options_.wait_timeout(), [&] { return !replica_.leads(epoch_) || present() < end_; });
  return is_in_time && replica_.leads(epoch_);
}

void Lease::reserve(Timestamp timestamp) {
  if (options_.rules.commit_above_max_read_ts) last_ = std::max(last_, timestamp);
  extend_beyond(timestamp);
}

bool Lease::covers(Timestamp timestamp) const {
  return replica_.leads(epoch_) &&
         (options_.rules.reads_within_lease ? timestamp < end_ : end_ > 0);
}

void Lease::close(Timestamp timestamp) {
  last_ = std::max(last_, timestamp);
  to_close_ = std::max(to_close_, timestamp);
  replica_.changed().notify_all();
}

void Lease::extend_beyond(Timestamp timestamp) {
  to_cover_ = std::max(to_cover_, timestamp);
  if (to_cover_ >= end_) replica_.changed().notify_all();
}

}  // namespace ordeal::protocols::spanner
