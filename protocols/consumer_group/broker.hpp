#pragma once
// The broker stores the input partitions, the output and the group's committed offsets. It also
// acts as the group coordinator.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/consumer_group/group.hpp"

namespace ordeal::protocols::consumer_group {

class Broker {
 public:
  using Handles = sim::Handles<Produce, Read, JoinGroup, Fetch, Store>;
  /// One partition of the input log.
  struct Partition {
    std::vector<Record> records;
    Offset committed = 0;  ///< the group's committed offset; <= records.size()
  };

  Broker(sim::Node& node, const Options& options)
      : node_(node), options_(options), group_(node, options_), input_(options.partitions) {}
  void start();

  /// Appends the record to partition `value % partitions`. Ignores duplicates.
  Produced on(const Produce& request, sim::NodeId from);
  Output on(const Read& request, sim::NodeId) { return {output_[request.key]}; }
  /// Returns the member's assignment once the rebalance completes, or nullopt on timeout.
  std::optional<Assignment> on(const JoinGroup& request, sim::NodeId from);
  /// Records a heartbeat and returns a batch from the member's partition with the largest lag.
  Fetched on(const Fetch& request, sim::NodeId from);
  /// Atomically writes the output and commits the offsets, unless the sender is fenced.
  Stored on(const Store& request, sim::NodeId from);

  const std::vector<Partition>& input() const { return input_; }

 private:
  sim::Node& node_;
  const Options options_;
  Group group_;
  std::vector<Partition> input_;
  std::map<std::string, std::vector<std::int64_t>> output_;
  std::map<std::uint64_t, std::uint64_t> produced_;  // last sequence number per producer
  std::map<Member, std::uint64_t> stored_;           // last sequence number per member
};

}  // namespace ordeal::protocols::consumer_group
