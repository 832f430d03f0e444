#pragma once
// Implements the client. `add`, `write` and `delete` publish a message, and succeed when it is
// confirmed. `read` queries the database: the table of the first subscription, or that of the
// consumer named by `through`.

#include "protocols/api/protocol_spec.hpp"
#include "protocols/patterns/messaging/messages.hpp"

namespace ordeal::protocols::messaging {

class Producer final : public Client {
 public:
  Producer(sim::Node& machine, ProcessNumber process, const Options& options,
           const ClientOptions& client)
      : machine_(machine), process_(process), options_(options), client_(client) {}
  Outcome perform(const Operation& operation) override;

 private:
  Outcome publish(const Operation& operation, std::optional<sim::NodeId> through);
  Outcome read(const std::string& key, sim::NodeId consumer);
  bool retry(const std::function<bool(sim::Duration timeout)>& attempt);

  sim::Node& machine_;
  const ProcessNumber process_;
  const Options options_;
  const ClientOptions client_;
  std::uint64_t sequence_ = 0;
  std::size_t target_ = static_cast<std::size_t>(process_);  // with `transport: direct`
};

}  // namespace ordeal::protocols::messaging
