#pragma once
// Assigns keys and schedulers to partitions, and calls a partition through any of its replicas.
// With four schedulers and two replicas, n1 and n3 store one partition, and n2 and n4 the other.

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "protocols/lib/key_owner.hpp"
#include "protocols/systems/calvin/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::calvin {

/// The number of a partition, starting at 0.
using Partition = std::size_t;

class Partitions {
 public:
  explicit Partitions(const Options& options)
      : schedulers_(options.schedulers), count_(schedulers_.size() / options.replicas) {}

  /// REQUIRES: `scheduler` is one of Options::schedulers.
  Partition of(sim::NodeId scheduler) const {
    return static_cast<std::size_t>(std::ranges::find(schedulers_, scheduler) -
                                    schedulers_.begin()) %
           count_;
  }
  Partition of(const std::string& key) const { return of(owner_of_key(schedulers_, key)); }
  std::map<Partition, std::vector<std::string>> split(const std::set<std::string>& keys) const {
    std::map<Partition, std::vector<std::string>> parts;
    for (const std::string& key : keys) parts[of(key)].push_back(key);
    return parts;
  }
  /// Returns the replica `number` of `partition`. Numbers wrap around.
  sim::NodeId replica(Partition partition, std::size_t number) const {
    return schedulers_[(partition + number * count_) % schedulers_.size()];
  }
  std::size_t count() const { return count_; }

 private:
  std::vector<sim::NodeId> schedulers_;
  std::size_t count_;
};

class PartitionClient {
 public:
  /// Initially contacts the replica `number` of each partition.
  PartitionClient(sim::Node& node, const Options& options, std::size_t number)
      : node_(node),
        partitions_(options),
        timeout_(options.poll_timeout()),
        preferred_(partitions_.count(), number) {}

  /// Calls the replicas of `partition` in turn until one responds. Returns nullopt at `deadline`, a
  /// time on the node's monotonic clock. Several fibers may call it concurrently.
  template <sim::RpcRequest M>
  std::optional<typename M::Reply> call(Partition partition, const M& request,
                                        sim::Duration deadline = sim::Duration::max()) {
    const bool is_pinned = pinned_ && partitions_.of(*pinned_) == partition;
    for (std::size_t number = preferred_[partition];; preferred_[partition] = ++number) {
      const sim::Duration now = node_.clock().monotonic();
      if (now >= deadline) return std::nullopt;
      const sim::NodeId to = is_pinned ? *pinned_ : partitions_.replica(partition, number);
      if (auto reply = node_.call(to, request, std::min(deadline, now + timeout_) - now))
        return reply;
    }
  }
  /// Makes `scheduler` the only replica of its partition that is called; nullopt undoes that.
  void pin(std::optional<sim::NodeId> scheduler) { pinned_ = scheduler; }

 private:
  sim::Node& node_;
  const Partitions partitions_;
  const sim::Duration timeout_;
  std::vector<std::size_t> preferred_;  // for each partition, the replica to contact next
  std::optional<sim::NodeId> pinned_;
};

}  // namespace ordeal::protocols::calvin
