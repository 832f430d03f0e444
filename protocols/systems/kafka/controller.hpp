#pragma once
// Implements Kafka's controller, which elects leaders and holds the authoritative record of each
// partition's leader and in-sync replicas (ISR). In Kafka this metadata is a replicated log (KRaft)
// with one active controller. Here the controller is a single node that never fails.
//
// Leaders are chosen in this order of preference (Kafka 4.2, PartitionChangeBuilder):
// - a member of the ISR;
// - an eligible leader replica (ELR, KIP-966), which left the ISR when the high watermark could no
//   longer advance;
// - the last known leader, although it may have lost records.
//
// If none of these is available, the partition has no leader.

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "protocols/systems/kafka/events.hpp"
#include "protocols/systems/kafka/messages.hpp"
#include "protocols/systems/kafka/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::kafka {

class Controller {
 public:
  using Handles = sim::Handles<Heartbeat, AlterPartition>;

  Controller(sim::Node& node, const Options& options);
  void start();

  /// Registers or unfences the broker if necessary, and returns the current metadata.
  Metadata on(const Heartbeat& request, sim::NodeId from);
  PartitionState on(const AlterPartition& change, sim::NodeId from);

 private:
  struct Broker {
    std::uint64_t incarnation = 0;
    Epoch epoch = 0;  ///< broker epoch: incremented by each restart
    bool is_fenced = false;
    sim::Duration last_heartbeat{};
  };
  struct Partition {
    PartitionState state;
    std::vector<sim::NodeId> replicas;
    std::optional<sim::NodeId> last_leader;
  };

  void watch_sessions();
  void remove_from_isr(sim::NodeId broker, bool is_clean);
  void set_in_sync(Partition& partition, const std::vector<sim::NodeId>& in_sync);
  void elect(std::uint64_t number);
  void record(std::uint64_t number, Change change);
  /// Returns the first replica of the partition that is in `among` and not fenced, or nullopt.
  std::optional<sim::NodeId> first_live(const Partition& partition,
                                        const std::vector<sim::NodeId>& among) const;

  sim::Node& node_;
  const Options options_;
  std::map<sim::NodeId, Broker> brokers_;
  std::vector<Partition> partitions_;
};

}  // namespace ordeal::protocols::kafka
