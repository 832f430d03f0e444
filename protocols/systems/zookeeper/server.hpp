#pragma once
// Implements a ZooKeeper server. Every server replicates a small tree of znodes, applies updates in
// the same total order, and serves reads locally. Updates are ordered by Zab (F. Junqueira,
// B. Reed, M. Serafini, "Zab: High-performance broadcast for primary-backup systems", 2011). Leader
// election follows ZooKeeper (P. Hunt et al., "ZooKeeper: Wait-free coordination for Internet-scale
// systems", 2010).
//
// While a majority is up, the protocol tolerates crashes that lose unsynced writes; lost, delayed,
// duplicated and reordered messages; and arbitrary clocks and pauses. As in ZooKeeper, a leader
// whose disk stalls still responds to its followers and is not replaced; see LeaderCondition.
//
//   election.cpp  phase 0: leader election     leader.cpp    phases 1 to 3, as the leader
//   history.cpp   the durable history          follower.cpp  phases 1 to 3, as a follower
//   tree.cpp      the znode tree               service.cpp   client requests
//   sessions.cpp  session expiry               locks.cpp     lock and leader election recipes
//   recipes.cpp   groups, barriers, watches   api.cpp      the interface for other systems
//
// Simplifications compared with ZooKeeper:
// - Only sequential znodes have a parent. Their sequence numbers count only sequential creates, not
//   every change of the parent.
// - A watch is a blocking read.
// - Zxids are not exposed to the workload.
//
// Not implemented: snapshots of the tree, pipelining of proposals to a follower, observers,
// membership changes, and etcd's leases and revisions.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "protocols/systems/zookeeper/history.hpp"
#include "protocols/systems/zookeeper/messages.hpp"
#include "protocols/systems/zookeeper/rules.hpp"
#include "protocols/systems/zookeeper/tree.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::zookeeper {

struct Options {
  std::vector<sim::NodeId> servers;
  sim::NodeId files;  ///< the storage node that the locks protect
  /// The interval at which an idle leader responds to its followers.
  sim::Duration heartbeat = std::chrono::milliseconds(50);
  /// A server retries a request after this long without a response. Must exceed `heartbeat` plus a
  /// round trip.
  sim::Duration rpc_timeout = std::chrono::milliseconds(100);
  /// A server starts an election after this long without hearing from its leader or, if it is the
  /// leader, from a quorum.
  sim::Duration election_timeout = std::chrono::milliseconds(300);
  /// A session expires after this long without a ping, and its ephemeral znodes are deleted.
  sim::Duration session_timeout = std::chrono::seconds(1);
  bool reads_sync = true;  ///< clients sync before each read
  Rules rules;
};

/// A server's role. As in ZooKeeper, `looking` means that it is taking part in an election.
enum class Role : std::uint8_t { looking, follower, leader };

class Server {
 public:
  using Handles = sim::Handles<Vote, FollowerInfo, AckEpoch, Ack, Forward, Request, Ping>;

  Server(sim::Node& node, const Options& options);
  /// Spawns the fiber that alternates between leader election and leading or following.
  void start();

  void on(const Vote& vote, sim::NodeId from);
  NewEpoch on(const FollowerInfo& info, sim::NodeId from);
  NewLeader on(const AckEpoch& ack, sim::NodeId from);
  Proposals on(const Ack& ack, sim::NodeId from);
  ForwardReply on(const Forward& forward, sim::NodeId from);
  /// Serves a client request. Returns `not_served` if this server has no established leader or
  /// cannot complete the request in time.
  Response on(const Request& request, sim::NodeId from);
  void on(const Ping& ping, sim::NodeId from);

  // Accessors for properties and diagrams
  const History& history() const { return history_; }
  const Tree& tree() const { return tree_; }
  /// Returns the number of transactions applied to the tree.
  std::uint64_t delivered() const { return delivered_; }

 private:
  // Phase 0 (election.cpp)
  sim::NodeId elect();
  void become_looking();
  void broadcast_vote();
  bool is_newer(const HistorySummary& a, const HistorySummary& b) const;
  bool is_better(const Vote& a, const Vote& b) const;
  std::size_t supporters() const;

  // Phases 1 to 3 as the leader (leader.cpp)
  void lead();
  bool discover();
  bool synchronise();
  bool wait_for_quorum_of(const auto& servers);
  bool leads(Epoch epoch) const { return role_ == Role::leader && epoch_ == epoch; }
  bool has_quorum_contact() const;
  void count_acks();

  // Phases 1 to 3 as a follower (follower.cpp)
  void follow(sim::NodeId leader);

  // Client requests (service.cpp, sessions.cpp)
  std::optional<Zxid> submit(const Request& request);
  Zxid propose(const Request& request);
  void expire_sessions();
  void deliver(const Zxid& through);
  Zxid committed() const { return history_.end(delivered_); }

  std::size_t quorum() const { return options_.servers.size() / 2 + 1; }

  sim::Node& node_;
  const Options options_;
  std::vector<sim::NodeId> others_;

  History history_;              // all persistent state
  Tree tree_;                    // result of the first `delivered_` transactions
  std::uint64_t delivered_ = 0;  // <= history_.size()

  Role role_ = Role::looking;
  Epoch epoch_ = 0;          // epoch being led or followed; 0 if none yet
  sim::NodeId leader_;       // the leader, which may be this server
  bool is_serving_ = false;  // true while client requests are accepted

  // Election state
  Vote vote_;
  std::map<sim::NodeId, Vote> votes_;  // of this round, ours included; empty until we have voted

  // Leader state. `joined_`, `promised_` and `acked_` include the leader itself.
  // Set when a follower has a later promise or a newer history.
  bool must_step_down_ = false;
  std::map<sim::NodeId, Epoch> joined_;  // each server's previously promised epoch
  std::set<sim::NodeId> promised_;       // servers that promised our epoch to us first
  std::map<sim::NodeId, Zxid> acked_;    // last zxid acknowledged by each server
  std::map<sim::NodeId, sim::Duration> last_contact_;
  std::map<std::uint64_t, sim::Duration> last_ping_;

  sim::Condition changed_;   // signaled when the state above changes
  sim::Condition progress_;  // signaled when a transaction is delivered
};

}  // namespace ordeal::protocols::zookeeper
