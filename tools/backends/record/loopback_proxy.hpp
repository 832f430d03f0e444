#pragma once
// Provides a TCP proxy between two local ports, whose link can be cut to simulate a network
// partition.

#include <string>

#include "tools/core/support/descriptor.hpp"
#include "tools/core/support/forked_task.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// The proxy runs in a child process, which dies with this process.
class LoopbackProxy {
 public:
  /// Forwards connections from port `from` to port `to` on 127.0.0.1. Call this first, once.
  Status start(int from, int to);

  /// Stops forwarding. After this returns, no data gets through and neither endpoint is notified.
  /// Data that is sent is delayed until `heal_fault()`, as with TCP retransmission.
  void cut();
  /// Resumes forwarding.
  void heal_fault();
  /// Whether a connection is open or waits to be accepted. REQUIRES: the link is cut.
  bool is_in_use() const;

 private:
  Descriptor listener_;
  ForkedTask process_;
};

}  // namespace ordeal::tools
