#pragma once
// Lets the fibers of a World wait for descriptors in real time. It uses poll() instead of
// sim::real::Reactor, because the drivers' libraries open and close their sockets themselves, and
// registering a socket for each wait would add system calls to every operation.

#include <poll.h>

#include <chrono>
#include <vector>

#include "sim/core/kernel.hpp"

namespace ordeal::tools {

class Poller {
 public:
  static constexpr sim::Duration kWaitMax = std::chrono::milliseconds(10);

  /// Returns the real time since this object was created.
  sim::Time now() const { return sim::Time{std::chrono::steady_clock::now() - origin_}; }
  /// Blocks the calling fiber until `descriptor` is ready and returns true, or until now() reaches
  /// `deadline` and returns false. The World's time may lag behind when the fiber resumes.
  bool await(sim::Kernel& kernel, pollfd descriptor, sim::Time deadline);
  /// Blocks until a fiber can be woken, the next event is due, or kWaitMax has passed.
  void wait(sim::Kernel& kernel);

 private:
  struct Wait {
    sim::Waiter fiber;
    sim::Time deadline;
  };

  std::chrono::steady_clock::time_point origin_ = std::chrono::steady_clock::now();
  std::vector<pollfd> descriptors_;
  std::vector<Wait> waits_;  // one for each of descriptors_
};

}  // namespace ordeal::tools
