#pragma once
// Provides an RPC helper that retries until it gets a response, as clients typically do.

#include <algorithm>
#include <optional>

#include "sim/node.hpp"

namespace ordeal::protocols {

/// Calls `to` with `request`, resending whenever `response_timeout` passes without a response.
/// Blocks until a response arrives and returns it, or returns nullopt at `deadline`, an absolute
/// time on the monotonic clock of `machine`. The receiver must tolerate duplicate requests.
template <sim::RpcRequest Message>
std::optional<typename Message::Reply> call_with_retries(sim::Node& machine, sim::NodeId to,
                                                         const Message& request,
                                                         sim::Duration deadline,
                                                         sim::Duration response_timeout) {
  while (true) {
    const sim::Duration left = deadline - machine.clock().monotonic();
    if (left <= sim::Duration::zero()) return std::nullopt;
    if (auto response = machine.call(to, request, std::min(left, response_timeout)))
      return response;
  }
}

}  // namespace ordeal::protocols
