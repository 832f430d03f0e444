#pragma once
// Provides a base class with the context and the deadline that most clients keep.

#include <cstdint>
#include <utility>

#include "protocols/api/client.hpp"
#include "protocols/lib/call_with_retries.hpp"

namespace ordeal::protocols {

/// The base of a client whose protocol is configured by `Options`. A derived class usually inherits
/// the constructor, and initializes its own members from those below.
template <class Options>
class ProtocolClient : public Client {
 public:
  /// `process` must be unique within the run.
  ProtocolClient(sim::Node& machine, ProcessNumber process, Options options, ClientOptions client)
      : machine_(machine),
        process_(process),
        options_(std::move(options)),
        client_(std::move(client)) {}

 protected:
  /// Sets the deadline of an operation that begins now.
  void start_timeout() { deadline_ = machine_.clock().monotonic() + client_.timeout; }
  /// Returns the time until the deadline, which is negative once that has passed.
  sim::Duration time_left() const { return deadline_ - machine_.clock().monotonic(); }
  bool has_time() const { return time_left() > sim::Duration::zero(); }

  /// Calls `to` and blocks until it responds, or returns nullopt at the deadline. If the client may
  /// retry, it resends the request whenever `response_timeout` passes.
  template <sim::RpcRequest Message>
  auto call_until_deadline(sim::NodeId to, const Message& request, sim::Duration response_timeout) {
    return call_with_retries(machine_, to, request, deadline_,
                             client_.retries ? response_timeout : client_.timeout);
  }

  sim::Node& machine_;  ///< The client's own node.
  const ProcessNumber process_;
  const std::uint64_t id_ = static_cast<std::uint64_t>(process_);  ///< `process_`, for messages.
  const Options options_;
  const ClientOptions client_;
  sim::Duration deadline_{};  ///< Of the current operation, on the monotonic clock.
};

}  // namespace ordeal::protocols
