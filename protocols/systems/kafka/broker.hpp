#pragma once
// Implements a Kafka broker. Each partition is a log that is replicated on several brokers, one of
// which is its leader. Source: J. Kreps, N. Narkhede and J. Rao, "Kafka: a Distributed Messaging
// System for Log Processing" (2011). Replication follows Kafka 4.
//
// With flushing enabled, the protocol tolerates crashes that lose unsynced writes; lost, delayed,
// duplicated and reordered messages; and arbitrary clocks and pauses. Without flushing (Kafka's
// default), an acknowledged record may exist only in memory, and can be lost if all in-sync
// replicas (the ISR) lose power.
//
//   leader.cpp       appends, high watermark and ISR maintenance
//   follower.cpp     fetching and log truncation
//   log.cpp          records, leader epochs and producer state
//   controller.cpp   leader election and partition metadata
//
// Simplifications compared with Kafka:
// - There is no retention limit: old records are never deleted.
// - A producer has at most one record in flight per partition.
// - The controller never fails.
// - Leadership does not return to the preferred replica after that replica was fenced.
//
// Consumer groups and their offsets are implemented separately, in `consumer_group`. Not
// implemented: transactions, log compaction, consuming from followers, and partition reassignment.

#include <cstdint>
#include <memory>
#include <vector>

#include "protocols/systems/kafka/replica.hpp"

namespace ordeal::protocols::kafka {

class Broker {
 public:
  using Handles = sim::Handles<Produce, Fetch>;

  Broker(sim::Node& node, const Options& options);
  /// Spawns the fiber that sends heartbeats to the controller and applies the metadata it returns.
  void start();

  Produced on(const Produce& request, sim::NodeId from);
  Fetched on(const Fetch& request, sim::NodeId from);

  /// Returns this broker's replica of `partition`, or null if it has none.
  const Replica* replica(std::uint64_t partition) const { return replicas_[partition].get(); }

 private:
  void heartbeat_loop();

  sim::Node& node_;
  const Options options_;
  rsm::ServiceClient controller_;
  std::vector<std::unique_ptr<Replica>> replicas_;  // indexed by partition
};

}  // namespace ordeal::protocols::kafka
