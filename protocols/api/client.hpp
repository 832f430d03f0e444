#pragma once
// Defines the client interface, which translates workload operations into a protocol's messages.
// Each client serves one logical process. The harness gives it one operation at a time, on a fiber
// of the client's own node.

#include "protocols/api/operation.hpp"

namespace ordeal::protocols {

/// Identifies one logical client process, and is never reused. A simulation counts from 0. A real
/// client draws a number between 2^40 and 2^62 at random, so numbers say nothing about order.
using ProcessNumber = std::int64_t;

class Client {
 public:
  virtual ~Client() = default;
  /// Blocks until the service has started. Called before each operation is recorded as invoked.
  virtual void await_service() {}
  /// Performs `operation` and returns its outcome. Blocks the calling fiber for at most the
  /// client's timeout plus one message round trip. May return OutcomeType::fail only if the
  /// operation certainly did not and never will take effect.
  virtual Outcome perform(const Operation& operation) = 0;
};

}  // namespace ordeal::protocols
