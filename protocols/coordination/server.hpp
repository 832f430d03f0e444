#pragma once
// A coordination service, as ZooKeeper is one: a small tree of *znodes* that every server has,
// whose changes all servers apply in the same order, and which any server reads by itself. The
// order comes from Zab (F. Junqueira, B. Reed, M. Serafini, "Zab: High-performance broadcast for
// primary-backup systems", 2011); its leader is elected as in ZooKeeper (P. Hunt and others,
// "ZooKeeper: Wait-free coordination for Internet-scale systems", 2010).
//
// Tolerates: crashes, with the loss of anything not synced, while a majority is up; messages lost,
// delayed, doubled and out of order; clocks and pauses of any kind. As in ZooKeeper, a leader whose
// disk stalls still answers its followers and is not replaced: see LeaderCondition.
//
//   election.cpp   phase 0: leader election  leader.cpp     phases 1 to 3, as the leader
//   history.cpp    the durable history       follower.cpp   the same three, as a follower
//   tree.cpp       the znode tree            service.cpp    client requests
//   sessions.cpp   session expiry            locks.cpp      locks, and with them elections
//                                            recipes.cpp    groups, barriers, watches
//
// Simpler than ZooKeeper: only sequential znodes have a parent, and their numbers count those
// alone, not every change of the parent; a watch is a read that waits; clients are not shown the
// numbers of transactions. Not built: snapshots of the tree; several proposals under way to one
// follower; observers, and changes of the list of servers; etcd's leases and revisions.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "protocols/coordination/history.hpp"
#include "protocols/coordination/messages.hpp"
#include "protocols/coordination/rules.hpp"
#include "protocols/coordination/tree.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::coordination {

struct Options {
  std::vector<sim::NodeId> servers;
  sim::NodeId files;  ///< the storage node that the locks protect
  /// The interval at which an idle leader responds to its followers.
  sim::Duration heartbeat = std::chrono::milliseconds(50);
  /// A server retries a request after this long without a response. Must exceed `heartbeat` plus a
  /// round trip.
  sim::Duration answer_timeout = std::chrono::milliseconds(100);
  /// A server starts an election after this long without hearing from its leader or, if it is the
  /// leader, from a quorum.
  sim::Duration silence = std::chrono::milliseconds(300);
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
  Place on(const Forward& forward, sim::NodeId from);
  /// Serves a client request. Returns `not_served` if this server has no established leader or
  /// cannot complete the request in time.
  Answer on(const Request& request, sim::NodeId from);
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
  bool is_newer(const Standing& a, const Standing& b) const;
  bool is_better(const Vote& a, const Vote& b) const;
  std::size_t supporters() const;

  // Phases 1 to 3 as the leader (leader.cpp)
  void lead();
  bool discover();
  bool synchronise();
  bool wait_for_quorum_of(const auto& servers);
  bool leads(Epoch epoch) const { return role_ == Role::leader && epoch_ == epoch; }
  bool is_heard() const;
  void count_acks();

  // Phases 1 to 3 as a follower (follower.cpp)
  void follow(sim::NodeId leader);

  // Client requests (service.cpp, sessions.cpp)
  std::optional<Zxid> place_of(const Request& request);
  Zxid propose(const Request& request);
  void expire_sessions();
  void deliver(const Zxid& through);
  Zxid decided() const { return history_.end(delivered_); }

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
  bool gives_up_ = false;  // must step down: a follower has a later promise or a newer history
  std::map<sim::NodeId, Epoch> joined_;  // each server's previously promised epoch
  std::set<sim::NodeId> promised_;       // servers that promised our epoch to us first
  std::map<sim::NodeId, Zxid> acked_;    // last zxid acknowledged by each server
  std::map<sim::NodeId, sim::Duration> heard_at_;
  std::map<std::uint64_t, sim::Duration> session_heard_at_;

  sim::Condition changed_;   // signaled when the state above changes
  sim::Condition progress_;  // signaled when a transaction is delivered
};

}  // namespace ordeal::protocols::coordination
