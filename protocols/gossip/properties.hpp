#pragma once
// Checks the guarantees of the gossip protocols from a global view of the cluster.
//
// For the data: no acknowledged update is lost, replicas contain only updates that clients made,
// and all replicas converge. For the failure detector (T. Chandra, S. Toueg 1996): crashed nodes
// are detected (completeness), and live nodes are not considered dead forever (accuracy). Temporary
// false positives are counted.

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/watching.hpp"
#include "protocols/gossip/peer.hpp"

namespace ordeal::protocols::gossip {

class GossipProperties final : public WatchingProperties {
 public:
  /// Observes the nodes of the cluster.
  /// REQUIRES: the nodes have not started yet.
  GossipProperties(const Cluster& cluster, const Options& options);
  void before_healing() override;
  void finish() override;
  bool had_time_to_converge() const override { return world_.now() - healed_at_ >= kSettling; }
  /// Reports crash detection times, and how often live nodes were suspected or declared dead.
  std::vector<Finding> findings() const override;

 private:
  /// Replicas must converge within this time after the last fault and the last update, which allows
  /// two anti-entropy exchanges per pair. It also bounds how long a live node may be considered
  /// dead.
  static constexpr sim::Duration kSettling = std::chrono::seconds(3);
  using Pair = std::pair<sim::NodeId, sim::NodeId>;  // (observer, subject)
  struct Spans {
    std::uint64_t count = 0;
    sim::Duration shortest = sim::Duration::max();
    sim::Duration longest{};
    void add(sim::Duration span);
  };

  void watch_data();
  void watch_members();
  void on_change(const Record& record, const sim::Node& node);
  void check_insert(const Change& change, const sim::Node& node);
  void on_belief(const Believes& fact, const sim::Node& node);
  void check_store(const sim::Node& node, const Store& store);
  std::string describe_difference(const Store& held, const Store& expected,
                                  const std::string& if_extra) const;
  std::string told(const Value& value) const;
  std::string told(const Store& store, const std::string& key) const;
  const Peer* peer(sim::NodeId node) const { return world_.node(node).program<Peer>(); }

  const Options options_;
  std::size_t names_are_new_;
  std::size_t requests_count_once_;
  std::size_t writes_follow_what_they_saw_;
  std::size_t nothing_kept_is_lost_;
  std::size_t nothing_is_invented_;
  std::size_t nodes_converge_;
  std::size_t the_dead_are_found_;
  std::size_t the_living_are_members_;
  std::size_t comparing_brought_news_;
  std::size_t some_node_declared_dead_;
  std::size_t suspicion_was_refuted_;

  Store kept_;                                                  // merge of all acknowledged updates
  Store done_;                                                  // merge of all attempted updates
  std::map<sim::NodeId, std::uint64_t> names_;                  // last acknowledged dot per node
  std::set<std::pair<std::uint64_t, std::uint64_t>> requests_;  // acknowledged (process, serial)
  sim::Time last_change_{};

  // time of each node's last start, crash, pause or resume
  std::map<sim::NodeId, sim::Time> moved_;
  std::map<Pair, std::pair<Belief, sim::Time>> beliefs_;  // latest status and its time
  Spans found_;                                           // times from a crash to its detection
  Spans mistaken_;               // periods in which a live node was considered dead
  std::uint64_t suspected_ = 0;  // false suspicions of live nodes
  sim::Time healed_at_{};
};

}  // namespace ordeal::protocols::gossip
