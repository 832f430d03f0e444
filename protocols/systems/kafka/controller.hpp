#pragma once
// Implements one of Kafka's controllers (KRaft; KIP-500 and KIP-631). The controllers replicate the
// cluster's metadata (metadata.hpp) by consensus, and their leader is the active controller.
//
// Broker sessions exist only in the memory of the active controller, so an ordinary heartbeat
// writes nothing to the log. After a failover, every broker starts with a full session.

#include <map>

#include "protocols/lib/replica.hpp"
#include "protocols/systems/kafka/metadata.hpp"

namespace ordeal::protocols::kafka {

class Controller {
 public:
  Controller(sim::Node& node, const Options& options);
  void start() { replica_.start(); }

 private:
  rsm::Result<Metadata> heartbeat(const Heartbeat& request, sim::NodeId from);
  rsm::Result<PartitionState> alter_partition(const AlterPartition& change);
  void watch_sessions(rsm::Epoch epoch);

  sim::Node& node_;
  const Options options_;
  rsm::Replica<MetadataMachine> replica_;
  std::map<sim::NodeId, sim::Duration> last_heartbeat_;  // valid only in the active controller
};

}  // namespace ordeal::protocols::kafka
