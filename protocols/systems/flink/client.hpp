#pragma once
// Implements the client of the `set` workload. `add` produces an input record. `read` returns the
// values in the committed output, in their order there, so a repeated record appears twice.

#include "protocols/lib/protocol_client.hpp"
#include "protocols/systems/flink/messages.hpp"

namespace ordeal::protocols::flink {

class JobClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;
  Outcome perform(const Operation& operation) override;

 private:
  Outcome produce(const std::string& key, std::int64_t value);
  Outcome consume(const std::string& key);

  kafka::Connection kafka_{machine_, options_.kafka, client_.retries};
  kafka::Producer producer_{kafka_, id_ + 1};
  kafka::Offset position_ = 0;
  std::map<std::string, std::vector<std::int64_t>> output_;  // below `position_`, by key
};

}  // namespace ordeal::protocols::flink
