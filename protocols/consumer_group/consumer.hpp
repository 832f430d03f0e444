#pragma once
// Implements a Kafka consumer group: consumers divide the partitions of a log among themselves,
// process the records and commit their offsets. Sources: J. Kreps, N. Narkhede and J. Rao, "Kafka:
// a Distributed Messaging System for Log Processing" (2011), sections 3.2 and 3.3; for exactly-once
// semantics, G. Wang et al., "Consistency and Completeness" (2021), section 4.
//
// The cluster's nodes are the consumers. The protocol tolerates crashes and pauses of all
// consumers; lost, delayed, duplicated and reordered messages; and arbitrary clocks. It makes
// progress as long as one consumer can reach the broker.
//
//   consumer.cpp     fetch, process and commit loop
//   group.cpp        group membership and generations
//   broker.cpp       input, output and committed offsets
//   properties.hpp   safety and liveness properties
//
// Simplifications compared with Kafka:
// - There is a single broker, which never fails (see `kafka` for replication). A
//   transaction is therefore one request and needs no transaction markers.
// - The coordinator assigns the partitions; in Kafka, a group member does.
// - Fetch requests double as heartbeats.
// - Incremental rebalancing and static membership are not implemented.

#include "protocols/consumer_group/messages.hpp"
#include "protocols/consumer_group/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::consumer_group {

class Consumer {
 public:
  Consumer(sim::Node& node, const Options& options) : node_(node), options_(options) {}
  // Joins the group and consumes records, rejoining after each rebalance. Never returns.
  void start();

 private:
  void consume();
  bool process(const Batch& batch);
  bool store(const Batch& output, const Positions& offsets);
  template <class Request>
  typename Request::Reply call_broker(const Request& request);

  sim::Node& node_;
  const Options options_;
  Member self_;
  Assignment assignment_;       // positions advance; committed offset <= position
  std::uint64_t sequence_ = 0;  // sequence number of the last `Store`
};

}  // namespace ordeal::protocols::consumer_group
