#pragma once
// Implements the state machine that Kafka's controllers replicate: the registered brokers, and each
// partition's leader and in-sync replicas (ISR). Source: KIP-631.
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
#include "protocols/systems/kafka/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::kafka {

/// Records that `broker` is alive: registers a new incarnation, and unfences the broker.
struct RegisterBroker {
  using Reply = Metadata;
  sim::NodeId broker;
  std::uint64_t incarnation = 0;
};
BOOST_DESCRIBE_STRUCT(RegisterBroker, (), (broker, incarnation))

/// Records that the session of `broker` has expired.
struct FenceBroker {
  using Reply = Metadata;
  sim::NodeId broker;
};
BOOST_DESCRIBE_STRUCT(FenceBroker, (), (broker))

struct Registration {
  std::uint64_t incarnation = 0;
  Epoch epoch = 0;  ///< broker epoch: incremented by each restart
  bool is_fenced = false;
};
BOOST_DESCRIBE_STRUCT(Registration, (), (incarnation, epoch, is_fenced))

struct MetadataImage {
  std::map<sim::NodeId, Registration> brokers;
  std::vector<PartitionState> partitions;
  std::map<Partition, sim::NodeId> last_leaders;  ///< has every partition that lacks a leader
};
BOOST_DESCRIBE_STRUCT(MetadataImage, (), (brokers, partitions, last_leaders))

class MetadataMachine {
 public:
  using Commands = sim::Handles<RegisterBroker, FenceBroker, AlterPartition>;

  /// Emits the changes as trace events of `node`. REQUIRES: `options` outlives this object.
  MetadataMachine(sim::Node& node, const Options& options);

  Metadata apply(const RegisterBroker& command);
  Metadata apply(const FenceBroker& command);
  PartitionState apply(const AlterPartition& change);
  Metadata metadata_for(sim::NodeId broker) const;

  MetadataImage state;

 private:
  void remove_from_isr(sim::NodeId broker, bool is_clean);
  void set_in_sync(Partition number, const std::vector<sim::NodeId>& in_sync);
  void elect(Partition number);
  void record(Partition number, Change change);
  /// Returns the first replica of the partition that is in `among` and not fenced, or nullopt.
  std::optional<sim::NodeId> first_live(Partition number,
                                        const std::vector<sim::NodeId>& among) const;

  sim::Node& node_;
  const Options& options_;
};

}  // namespace ordeal::protocols::kafka
