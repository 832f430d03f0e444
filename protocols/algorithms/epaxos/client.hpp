#pragma once
// Defines the client for the register workload.

#include "protocols/algorithms/epaxos/options.hpp"
#include "protocols/lib/protocol_client.hpp"

namespace ordeal::protocols::epaxos {

/// The k-th client starts at the k-th replica, and moves to the next whenever it gets no reply.
class FailoverClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;
  Outcome perform(const Operation& operation) override;

 private:
  sim::NodeId replica_for(const Operation& operation) const;

  std::uint64_t serial_ = 0;
  std::size_t target_ = machine_.id().value - options_.replicas.front().value;  // Modulo N.
};

}  // namespace ordeal::protocols::epaxos
