#include "sim/process/kernel/guest_clock.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::sim::process {

// Running a thread advances the shared clock, which may therefore be slightly ahead of the node's.
Duration GuestClock::update() {
  const Clock& clock = node_.clock();
  const Duration now = clock.monotonic();
  const Duration offset =
      kEpoch - kUptime + (clock.wall().time_since_epoch() - Clock::kWallStart - now);
  page_.monotonic_ns = std::max(monotonic(), kUptime + now).count();
  return offset - Duration(std::exchange(page_.wall_offset_ns, offset.count()));
}

void GuestClock::advance(Duration span) {
  require(span >= Duration::zero(), "the monotonic clock never goes back");
  page_.monotonic_ns += span.count();
}

}  // namespace ordeal::sim::process
