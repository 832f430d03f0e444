#pragma once
// Defines the PBFT client for the register workload (Castro and Liskov 1999, section 4.1).

#include "protocols/algorithms/pbft/messages.hpp"
#include "protocols/algorithms/pbft/options.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"

namespace ordeal::protocols::pbft {

/// Sends each request to all replicas, and accepts a result once f + 1 of them have signed it. If
/// the operation names a replica (`through`), only that replica gets the request.
class QuorumClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;
  Outcome perform(const Operation& operation) override;

 private:
  std::uint64_t timestamp_ = 0;
};

}  // namespace ordeal::protocols::pbft
