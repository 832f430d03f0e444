#pragma once
// Maintains a node's view of the ring: gossip, failure detection, ring changes and streaming.
//
// A change adds or removes one member, so each partition exchanges at most one *leaving* replica
// for one *pending* replica. The change takes two epochs:
// 1. Coordinators contact the old replicas and the pending one, and wait for one more response.
//    That is a quorum of both the old and the new replicas. Meanwhile the pending replica streams
//    the data of the leaving one, which from then on ignores requests from the old epoch.
// 2. The pending replica has all that the leaving one acknowledged, and takes its place.

#include "protocols/algorithms/gossip/api.hpp"
#include "protocols/algorithms/lww_quorum/api.hpp"
#include "protocols/systems/cassandra/storage.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::cassandra {

/// The nodes that a coordinator contacts, and the number of responses that it needs.
struct ReplicaPlan {
  std::uint64_t epoch = 0;
  std::vector<sim::NodeId> nodes;
  std::size_t required = 0;
};

inline bool contains(const std::vector<sim::NodeId>& nodes, sim::NodeId node) {
  return std::ranges::find(nodes, node) != nodes.end();
}

class Membership {
 public:
  using Handles = sim::Handles<Gossip, Stream, ChangeRing, Bootstrap>;

  Membership(sim::Node& node, const Options& options, Storage& storage);
  /// Starts gossip and repair. The seed also resumes an unfinished ring change.
  void start();

  const Topology& topology() const { return storage_.state().topology; }
  /// Returns the plan for the partition of `key`.
  ReplicaPlan plan(const std::string& key, Level level) const;
  /// Returns a plan whose responses meet `level` for every partition.
  ReplicaPlan plan_for_all_partitions(Level level) const;
  /// Returns false if the failure detector has convicted `node`.
  bool is_alive(sim::NodeId node) const;
  /// Returns true if a replica may serve a request from `epoch`. Otherwise sends the current ring
  /// to the coordinator. The caller must not block between this check and the request's effect.
  bool admits(std::uint64_t epoch, sim::NodeId coordinator);

  void on(const Gossip& gossip, sim::NodeId from);
  RingStatus on(const ChangeRing& request, sim::NodeId from);
  /// Replies once the streamed ranges are durable, or not at all if a source did not respond.
  std::optional<Bootstrapped> on(const Bootstrap& request, sim::NodeId from);
  std::optional<Streamed> on(const Stream& request, sim::NodeId from);

 private:
  void gossip_loop();
  void repair_loop();
  void finish_change();
  void adopt(const Topology& received);
  void publish(const Topology& created);
  void rebuild_rings();
  bool stream_from(sim::NodeId source, const Stream& request);
  bool hands_over(const std::string& key, sim::NodeId receiver) const;

  sim::Node& node_;
  const Options& options_;
  Storage& storage_;
  std::optional<lww_quorum::Ring> ring_;       // of topology().members; always set
  std::optional<lww_quorum::Ring> next_ring_;  // set during a change
  std::map<sim::NodeId, std::uint64_t> heartbeats_;
  std::map<sim::NodeId, gossip::ArrivalWindow> arrivals_;
  std::map<sim::NodeId, std::uint64_t> streamed_;  // the last epoch streamed from each source
  sim::Mutex changing_{node_};
  sim::Attachment attachment_{node_, *this};
};

}  // namespace ordeal::protocols::cassandra
