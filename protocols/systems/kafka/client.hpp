#pragma once
// The client is both a producer and a consumer. The producer is idempotent: a retry carries the
// same sequence number. The consumer reads each log from the beginning and tracks its own position.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/kafka/messages.hpp"
#include "protocols/systems/kafka/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::kafka {

class KafkaClient final : public Client {
 public:
  /// `process` must be unique within the run.
  KafkaClient(const Cluster& cluster, sim::Node& machine, int process, const Options& options,
              const ClientOptions& client);

  /// Runs a send or a poll. On timeout, a send returns `info` because the record may have been
  /// appended, and a poll returns `fail`. An operation that names a broker in `through` is sent
  /// only to that broker.
  Outcome perform(const Operation& operation) override;

 private:
  /// The client's state for one partition.
  struct Route {
    std::uint64_t number = 0;
    std::size_t broker = 0;      ///< index in `Options::brokers` of the presumed leader
    std::uint64_t sequence = 0;  ///< sequence number of the last record sent
  };

  Route& partition_of(const std::string& log);
  Outcome send(const Operation& operation, Route& partition);
  Outcome poll(const Operation& operation, Route& partition);
  template <class Request>
  std::optional<typename Request::Reply> call_leader(const Request& request,
                                                     const Operation& operation, Route& partition);

  sim::Node& machine_;
  const Options options_;
  const ClientOptions client_;
  const std::uint64_t process_;
  // Incremented after a failed send, giving a new producer id.
  std::uint64_t producer_generation_ = 1;
  std::vector<Route> partitions_;
  std::map<std::string, Offset> positions_;  // consumer position per log
};

}  // namespace ordeal::protocols::kafka
