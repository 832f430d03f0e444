#pragma once
// Defines the PBFT client for the register workload (Castro and Liskov 1999, section 4.1).

#include <optional>
#include <utility>

#include "protocols/algorithms/pbft/messages.hpp"
#include "protocols/algorithms/pbft/options.hpp"
#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::pbft {

/// Sends each request to all replicas, and accepts a result once f + 1 of them have signed it. If
/// the operation names a replica (`through`), only that replica gets the request.
class QuorumClient final : public Client {
 public:
  QuorumClient(sim::Node& node, Options options, ClientOptions client)
      : node_(node), options_(std::move(options)), client_(std::move(client)) {}
  Outcome perform(const Operation& operation) override;

 private:
  sim::Node& node_;
  const Options options_;
  const ClientOptions client_;
  std::uint64_t timestamp_ = 0;
};

}  // namespace ordeal::protocols::pbft
