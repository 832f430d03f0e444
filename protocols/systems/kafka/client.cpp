#include "protocols/systems/kafka/client.hpp"

#include <algorithm>
#include <numeric>

#include "sim/world.hpp"

namespace ordeal::protocols::kafka {

KafkaClient::KafkaClient(const Cluster& cluster, sim::Node& machine, int process,
                         const Options& options, const ClientOptions& client)
    : machine_(machine),
      options_(options),
      client_(client),
      process_(static_cast<std::uint64_t>(process)) {
  for (std::uint64_t i = 0; i < options.partitions; ++i) {
    partitions_.push_back({i, i % cluster.nodes.size(), 0});
  }
}

Outcome KafkaClient::perform(const Operation& operation) {
  Route& partition = partition_of(operation.key);
  return operation.function == Function::send ? send(operation, partition)
                                              : poll(operation, partition);
}

// Maps all records of one log to the same partition, which preserves their order.
KafkaClient::Route& KafkaClient::partition_of(const std::string& log) {
  const std::uint64_t sum = std::accumulate(log.begin(), log.end(), std::uint64_t{0});
  return partitions_[sum % partitions_.size()];
}

Outcome KafkaClient::send(const Operation& operation, Route& partition) {
  static constexpr std::uint64_t kProducerIdStride = 1'000'000;
  const Record record{0, process_ * kProducerIdStride + producer_generation_, ++partition.sequence,
                      operation.key, operation.value};
  const Produce request{partition.number, record};
  if (options_.acks == Acks::none) {
    machine_.send(options_.brokers[partition.broker], request);
    return Outcome::ok();
  }
  const auto produced = call_leader(request, operation, partition);
  if (!produced) {
    ++producer_generation_;
    return Outcome::in_doubt("timeout");
  }
  Outcome outcome = Outcome::ok(static_cast<std::int64_t>(produced->offset));
  outcome.served_by = machine_.world().node(*produced->leader).name();
  return outcome;
}

Outcome KafkaClient::poll(const Operation& operation, Route& partition) {
  Offset& position = positions_[operation.key];
  const auto fetched = call_leader(Fetch{partition.number, position, {}}, operation, partition);
  if (!fetched) return Outcome::failed("timeout");
  Outcome outcome = Outcome::ok();
  for (const Record& record : fetched->records) {
    const auto offset = static_cast<std::int64_t>(position++);
    if (record.key == operation.key) outcome.parts.push_back({offset, record.value});
  }
  outcome.served_by = machine_.world().node(*fetched->leader).name();
  return outcome;
}

// Sends `request` to the partition's leader, following redirects. Returns nullopt if no attempt
// succeeds before the operation's timeout.
template <class Request>
std::optional<typename Request::Reply> KafkaClient::call_leader(const Request& request,
                                                                const Operation& operation,
                                                                Route& partition) {
  static constexpr sim::Duration kRetryDelay = std::chrono::milliseconds(20);
  const sim::Node* through = machine_.world().find(operation.through);
  const sim::Duration deadline = machine_.clock().monotonic() + client_.timeout;
  while (true) {
    const sim::Duration left = deadline - machine_.clock().monotonic();
    if (left <= sim::Duration::zero()) return std::nullopt;
    const sim::NodeId broker =
        through != nullptr ? through->id() : options_.brokers[partition.broker];
    const auto reply = machine_.call(broker, request, std::min(left, 2 * options_.request_timeout));
    if (reply && reply->error == Error::none) return reply;
    if (!reply && !client_.retries) return std::nullopt;  // the request may have taken effect
    const auto leader = reply && reply->leader ? std::ranges::find(options_.brokers, *reply->leader)
                                               : options_.brokers.end();
    partition.broker = leader == options_.brokers.end()
                           ? (partition.broker + 1) % options_.brokers.size()
                           : static_cast<std::size_t>(leader - options_.brokers.begin());
    if (reply) machine_.sleep(kRetryDelay);
  }
}

}  // namespace ordeal::protocols::kafka
