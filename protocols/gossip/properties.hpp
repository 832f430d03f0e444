#pragma once
// What nodes without a leader promise, watched from outside all of them. Of data: nothing that was
// acknowledged is lost, nothing comes in that nobody did, and all hold the same in the end. Of
// members: who is down is found (completeness), and who lives is not held dead for ever (accuracy;
// T. Chandra, S. Toueg 1996). How many mistakes there were meanwhile is counted.

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "protocols/common/room.hpp"
#include "protocols/common/watching.hpp"
#include "protocols/gossip/peer.hpp"

namespace ordeal::protocols::gossip {

class GossipProperties final : public WatchingProperties {
 public:
  /// Watches the nodes of the cluster, from before they start.
  GossipProperties(const Cluster& cluster, const Options& options);
  void before_mending() override;
  void finish() override;
  bool had_time_to_converge() const override { return world_.now() - mended_ >= kSettling; }
  /// Says how long crashes stayed unnoticed, and how often somebody who lived was suspected.
  std::vector<Finding> findings() const override;

 private:
  /// Nodes converge within this time after the last fault and the last change: each pair has
  /// compared twice. A live node is not held dead for longer either.
  static constexpr sim::Duration kSettling = std::chrono::seconds(3);
  using Pair = std::pair<sim::NodeId, sim::NodeId>;  // who believes, and of whom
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
  std::size_t somebody_was_held_dead_;
  std::size_t suspicion_was_refuted_;

  Store kept_;                                                  // all that was acknowledged
  Store done_;                                                  // all that anybody ever did
  std::map<sim::NodeId, std::uint64_t> names_;                  // by node: the last change it kept
  std::set<std::pair<std::uint64_t, std::uint64_t>> requests_;  // kept: process, serial
  sim::Time last_change_{};

  std::map<sim::NodeId, sim::Time> moved_;  // when each went up or down, or was paused or resumed
  std::map<Pair, std::pair<Belief, sim::Time>> beliefs_;  // the last ones, and since when
  Spans found_;                  // from a crash until somebody held the node dead
  Spans mistaken_;               // while somebody held a node dead that was up
  std::uint64_t suspected_ = 0;  // nodes that were up
  sim::Time mended_{};
};

}  // namespace ordeal::protocols::gossip
