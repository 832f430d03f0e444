#include "tools/backends/record/poller.hpp"

#include <algorithm>

namespace ordeal::tools {

bool Poller::await(sim::Kernel& kernel, pollfd descriptor, sim::Time deadline) {
  descriptors_.push_back(descriptor);
  waits_.push_back({kernel.waiter(), deadline});
  return kernel.block() == sim::WakeReason::notified;
}

void Poller::wait(sim::Kernel& kernel) {
  const sim::Time start = now();
  sim::Time end = std::min(start + kWaitMax, kernel.queue().earliest());
  for (const Wait& each : waits_) end = std::min(end, each.deadline);
  const timespec timeout{0, std::max(end - start, sim::Duration::zero()).count()};
  if (::ppoll(descriptors_.data(), descriptors_.size(), &timeout, nullptr) < 0) return;
  std::size_t kept = 0;
  for (std::size_t i = 0; i < waits_.size(); ++i) {
    if (descriptors_[i].revents != 0) {
      kernel.wake_now(waits_[i].fiber, sim::WakeReason::notified);
    } else if (waits_[i].deadline <= start) {
      kernel.wake_now(waits_[i].fiber, sim::WakeReason::timed_out);
    } else {
      descriptors_[kept] = descriptors_[i];
      waits_[kept++] = waits_[i];
    }
  }
  descriptors_.resize(kept);
  waits_.resize(kept);
}

}  // namespace ordeal::tools
