#pragma once
// Implements Calvin's scheduler with deterministic locking (Thomson et al. 2012, section 3.2). Each
// scheduler stores one partition and executes its part of every transaction in the log. Conflicting
// transactions acquire their locks in log order.
//
// As a result, all nodes follow the same serial order, deadlock is impossible, and no atomic commit
// protocol is needed: each participant reads the same values and reaches the same decision. The
// replicas of a partition never communicate. A scheduler recovers from a crash by replaying the log
// from its last checkpoint.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/systems/calvin/partitions.hpp"
#include "protocols/systems/calvin/storage.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::calvin {

class Scheduler {
 public:
  using Handles = sim::Handles<RemoteRead, Collect, ReadAt>;

  Scheduler(sim::Node& node, const Options& options, const consensus::Group& sequencers);
  /// Fetches log entries from the sequencers and executes them. Never returns.
  void start();

  /// Each handler waits up to Options::poll_timeout() for execution to reach the requested
  /// position. On timeout it returns nullopt, and the caller retries.
  std::optional<RemoteValues> on(const RemoteRead& request, sim::NodeId from);
  std::optional<Executed> on(const Collect& request, sim::NodeId from);
  std::optional<Seen> on(const ReadAt& request, sim::NodeId from);

  // Accessors for properties and diagrams
  /// Returns the highest index up to which all transactions have finished on this node.
  Index finished() const { return running_.empty() ? fetched_ : running_.begin()->first - 1; }
  const Storage& storage() const { return storage_; }

 private:
  /// An unfinished transaction that accesses this partition.
  struct Execution {
    Entry entry;
    std::map<std::string, bool> locks;  // local keys; true if written
    Values values = {};                 // the remote reads so far
    bool is_queued = false;             // it has requested its locks
    // It executes when this reaches 0. Counts the request for its locks, the transactions that hold
    // or await conflicting locks, and the outstanding remote reads.
    std::size_t blocker_count = 1;
    std::vector<Index> waiters = {};  // transactions that wait for its locks
  };

  void admit(Index index, const Entry& entry);
  void request_locks(Index index);
  void unblock(Index index);
  void execute(Index index);
  Decision decide(const Effects& effects) const;
  void on_progress();
  std::optional<Values> read_at(Index position, const std::vector<std::string>& keys);
  bool is_local(const std::string& key) const { return partitions_.of(key) == partition_; }

  sim::Node& node_;
  const Options options_;
  const Partitions partitions_;
  const Partition partition_;
  rsm::ServiceClient sequencers_;
  PartitionClient peers_;
  Storage storage_;  // its checkpoints are the only durable state

  Index fetched_;                       // the last position received from the sequencers
  std::map<Index, Execution> running_;  // all positions are at most `fetched_`
  sim::Condition changed_;              // notified when entries arrive or finish
};

}  // namespace ordeal::protocols::calvin
