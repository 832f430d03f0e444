#pragma once
// The gossip client is sticky: it always uses the same replica, because another replica might not
// have received its writes yet.

#include <string>

#include "protocols/algorithms/gossip/messages.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::gossip {

class GossipClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  /// Runs one operation, retrying until the node responds or the client's timeout expires. Retries
  /// are safe because the node deduplicates requests. Fails if the data type does not support the
  /// operation, such as a write to a counter.
  Outcome perform(const Operation& operation) override;

 private:
  Outcome read(sim::NodeId node, const std::string& key);
  Outcome update(sim::NodeId node, Action action, const Operation& operation);

  std::uint64_t requests_ = 0;
};

}  // namespace ordeal::protocols::gossip
