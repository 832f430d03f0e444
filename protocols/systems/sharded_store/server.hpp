#pragma once
// Implements a sharded key-value store with strictly serializable transactions. Keys are
// partitioned by range. Each shard is a consensus group, and a server hosts replicas of several
// shards. Another group, on its own nodes, stores the shard map, which clients cache. Ranges split
// and move while the store serves requests. Transactions across shards use two-phase commit.
// Sources: J. Corbett et al., "Spanner", 2012, sections 2.1 and 2.2; F. Chang et al., "Bigtable",
// 2006, section 5. The hand-off follows MongoDB's chunk migration and Valkey's slot migration.
//
// The store tolerates crashes of any number of nodes, with the loss of unsynced writes; pauses;
// partitions; and lost, delayed, duplicated and reordered messages. Safety does not depend on
// clocks. A key is available while its shard has a majority, unless a transaction or move that
// holds the key needs a group that has none.
//
// Not implemented:
// - Concurrent moves, and cancelling a move. A move waits for its source and target indefinitely.
// - Merging ranges, range scans, adding shards, and changing the replicas of a shard.
// - Interactive transactions and snapshot reads: a transaction arrives as one request, and takes
//   locks even if it only reads several shards.
// - Sending a range in chunks, and garbage collection of sessions and commit decisions.
//
//   shard.hpp        the state machine of a shard: rows, locks and ownership
//   server.cpp       a shard's leader: coordinates commits and hands off ranges
//   map_server.hpp   the shard map and the balancer
//   client.hpp       routing by the cached map, and the operator's commands
//   properties.hpp   safety and liveness properties

#include <deque>

#include "protocols/systems/sharded_store/shard.hpp"

namespace ordeal::protocols::sharded_store {

/// One replica of one shard. It has no volatile state of its own.
class ShardServer {
 public:
  /// Recovers the replica from the disk of `component`.
  ShardServer(sim::Node& component, ShardIndex self, const Layout& layout, const Options& options);
  void start() { replica_.start(); }

 private:
  rsm::Result<Executed> coordinate(const Commit& request);
  rsm::Result<HandOffStatus> accept_hand_off(const HandOff& request);
  void hand_off(rsm::Epoch epoch, const Move& move);
  void serve_as_broken_variant();
  const Shard& shard() const { return replica_.machine(); }

  sim::Node& node_;
  const ShardIndex self_;
  const Options options_;
  rsm::Replica<Shard> replica_;
  commit::Committer<Shard> committer_;
};

/// The program of a server node: a replica of each shard that is placed on it.
class Server {
 public:
  using Handles = sim::Handles<>;

  Server(sim::Node& node, const Layout& layout, const Options& options);
  void start();

 private:
  std::deque<ShardServer> shards_;
};

}  // namespace ordeal::protocols::sharded_store
