#pragma once
// Makes the calls of one edge from one machine. From the outside in, a call passes the deadline,
// the retry loop, the bulkhead, the circuit breaker, the balancer and the timeout.

#include <optional>

#include "protocols/patterns/services/balancer.hpp"
#include "protocols/patterns/services/circuit_breaker.hpp"
#include "protocols/patterns/services/retry_policy.hpp"

namespace ordeal::protocols::services {

/// Its state is volatile, and all requests on the machine share it.
class Channel {
 public:
  Channel(sim::Node& node, Model& model, const Edge& edge);

  /// Blocks until an attempt succeeds or the policy gives up. Returns the last attempt's status.
  Status call(const Context& context);

 private:
  // The state of one call.
  struct Progress {
    const Context& context;
    sim::Duration deadline;
    std::int64_t attempt = 1;
    std::optional<std::size_t> replica = {};
  };

  Status attempt(Progress& progress, SpanId span);
  Status exchange(std::size_t replica, Call&& call, sim::Duration timeout);
  Status exchange_with_hold(std::size_t replica, Call&& call, sim::Duration timeout);
  sim::Duration now() const { return node_.clock().monotonic(); }

  sim::Node& node_;
  Model& model_;
  const Edge& edge_;
  RetryBudget budget_;
  CircuitBreaker breaker_;
  Balancer balancer_;
  std::int64_t slots_taken_ = 0;  // The occupied slots of the bulkhead.
};

}  // namespace ordeal::protocols::services
