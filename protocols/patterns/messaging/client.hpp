#pragma once
// Implements the client. `add`, `write` and `delete` publish a message, and succeed when it is
// confirmed. `read` queries the database: the table of the first subscription, or that of the
// consumer named by `through`.

#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "protocols/patterns/messaging/messages.hpp"

namespace ordeal::protocols::messaging {

class Producer final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;
  Outcome perform(const Operation& operation) override;

 private:
  Outcome publish(const Operation& operation, std::optional<sim::NodeId> through);
  Outcome read(const std::string& key, sim::NodeId consumer);
  bool retry(const std::function<bool(sim::Duration timeout)>& attempt);

  std::uint64_t sequence_ = 0;
  std::size_t target_ = id_;  // with `transport: direct`
};

}  // namespace ordeal::protocols::messaging
