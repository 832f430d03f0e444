#pragma once
// Implements the client of the `set` workload. `add` produces an input record. `read` returns the
// values in the committed output, in their order there, so a repeated record appears twice.

#include "protocols/systems/flink/messages.hpp"

namespace ordeal::protocols::flink {

class JobClient final : public Client {
 public:
  JobClient(sim::Node& machine, ProcessNumber process, const Options& options,
            const ClientOptions& client);
  Outcome perform(const Operation& operation) override;

 private:
  Outcome produce(const std::string& key, std::int64_t value);
  Outcome consume(const std::string& key);

  sim::Node& machine_;
  const Options options_;
  const sim::Duration timeout_;
  kafka::Connection kafka_;
  kafka::Producer producer_;
  kafka::Offset position_ = 0;
  std::map<std::string, std::vector<std::int64_t>> output_;  // below `position_`, by key
};

}  // namespace ordeal::protocols::flink
