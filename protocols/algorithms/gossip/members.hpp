#pragma once
// Implements membership and failure detection with SWIM (A. Das, I. Gupta, A. Motivala, "SWIM:
// Scalable Weakly-consistent Infection-style Process Group Membership Protocol", 2002).
//
// A node pings one member per protocol period. If no ack arrives, it asks a few other members to
// probe the target indirectly (ping-req). If that also fails, it marks the target as suspect. A
// suspected member refutes the suspicion by incrementing its incarnation number; otherwise it is
// declared dead after a timeout. Membership updates are piggybacked on pings and acks. The
// heartbeat-based detectors are in heartbeats.cpp.

#include <map>
#include <optional>

#include "protocols/algorithms/gossip/messages.hpp"
#include "protocols/algorithms/gossip/phi_accrual.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::gossip {

class Members {
 public:
  /// An entry in the local membership list.
  struct Member {
    MemberStatus status;
    sim::Duration since{};         ///< time of the last change, on the local clock
    std::uint64_t times_sent = 0;  ///< times this update has been piggybacked
  };

  /// Starts with every member considered alive.
  Members(sim::Node& node, const Options& options);
  /// Spawns the failure detector selected by `Options::detector`.
  void start();

  Ack on(const Ping& ping, sim::NodeId from);
  /// Pings the target on behalf of the sender. Returns nullopt if the target does not respond.
  std::optional<Ack> on(const AskPing& request, sim::NodeId from);
  void on(const Heartbeat& heartbeat, sim::NodeId from);

  /// Returns true if this node has declared `node` dead.
  bool considers_dead(sim::NodeId node) const {
    return members_.at(node).status.state == MemberState::dead;
  }
  const std::map<sim::NodeId, Member>& members() const { return members_; }

 private:
  void probe_loop();
  sim::NodeId next_target();
  void ping(sim::NodeId target);
  bool probe_indirectly(sim::NodeId target);
  void expire_suspicions();
  void apply_updates(const MembershipUpdates& updates);
  void apply_update(sim::NodeId member_id, MemberStatus received);
  MembershipUpdates updates_for(sim::NodeId to);
  void heartbeat_loop();
  void set_state(sim::NodeId member_id, MemberState state);

  sim::Node& node_;
  const Options options_;
  std::map<sim::NodeId, Member> members_;  // includes this node
  std::size_t ping_index_ = 0;             // index in `options_.nodes` of the last ping target
  std::map<sim::NodeId, ArrivalWindow> arrivals_;  // per peer; empty under SWIM
};

}  // namespace ordeal::protocols::gossip
