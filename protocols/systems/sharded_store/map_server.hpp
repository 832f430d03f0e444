#pragma once
// Implements the replicated shard map and its balancer. The map only directs clients: each shard
// knows which keys it owns, so a stale map costs a retry and never returns a wrong result.

#include <vector>

#include "protocols/systems/sharded_store/messages.hpp"
#include "protocols/systems/sharded_store/options.hpp"

namespace ordeal::protocols::sharded_store {

/// The state machine of the map's group.
class Directory {
 public:
  using Commands = sim::Handles<Split, BeginMove, EndMove>;
  using Queries = sim::Handles<GetMap>;

  /// Uses `node` only to emit events.
  Directory(sim::Node& node, const RangeMap& ranges) : state{ranges}, node_(node) {}
  ShardMap query(const GetMap&) const { return state; }
  Done apply(const Split& split);
  Done apply(const BeginMove& request);
  /// REQUIRES: a move is in progress.
  Done apply(const EndMove& request);

  ShardMap state;

 private:
  sim::Node& node_;
};

/// The program of a node of the map's group. Its leader drives moves and runs the balancer.
class MapServer {
 public:
  using Handles = sim::Handles<>;

  MapServer(sim::Node& node, const Layout& layout, const Options& options);
  void start() { replica_.start(); }

 private:
  void lead(rsm::Epoch epoch);
  void balance(rsm::Epoch epoch);
  const ShardMap& map() const { return replica_.machine().state; }

  sim::Node& node_;
  const Options options_;
  rsm::Replica<Directory> replica_;
  std::vector<rsm::ServiceClient> shards_;
};

}  // namespace ordeal::protocols::sharded_store
