#pragma once
// Implements an eventually consistent store of CRDTs, replicated by gossip without a leader or
// quorums. Each node holds a full replica, applies updates locally, propagates them asynchronously
// and runs its own failure detector. No operation waits for another node, so a node remains
// available even when it is partitioned from all others.
//
// Guarantees:
// - An acknowledged update is never lost.
// - Once partitions heal and updates stop, all replicas converge.
// - Every node eventually detects a crashed node, and a live node is not considered dead for long.
//
// A read may miss earlier writes made at other nodes. A crash may also lose updates received from
// other nodes, which then send them again.
//
// The protocols tolerate crashes that lose unsynced writes; lost, delayed, duplicated and reordered
// messages; partitions; pauses; and incorrect clocks. Not implemented: OR-Sets without tombstones
// (A. Bieniusa et al., 2012), and nodes joining or leaving.
//
// Simplifications compared with real CRDT libraries:
// - The only map is the top-level key space, so there is no nesting or move operation (Loro has
//   both).
// - A timestamp is accepted however far in the future it lies (unlike in TinyBase).
// - A write of an unchanged value still counts as a write (unlike in Automerge).
// - Registers resolve conflicts by timestamp (Yjs uses the writer's id).
//
//   value                    counter, set and register CRDTs     Shapiro et al. 2011
//   sequence                 list CRDT (RGA)                     Roh et al. 2011
//   replica                  clients, rumors, anti-entropy       Demers et al. 1987
//   members                  SWIM membership                     Das et al. 2002
//   heartbeats, phi_accrual  timeout and phi accrual detectors   Hayashibara et al. 2004
//   properties.hpp           safety and liveness properties

#include "protocols/algorithms/gossip/members.hpp"
#include "protocols/algorithms/gossip/replica.hpp"

namespace ordeal::protocols::gossip {

// A gossip node. Dispatches each message to the membership protocol or to the replica.
class Peer {
 public:
  using Handles = sim::Handles<Update, Read, Rumour, Compare, Contents, Ping, AskPing, Heartbeat>;

  Peer(sim::Node& node, const Options& options)
      : members_(node, options), replica_(node, options, members_) {}
  void start() {
    members_.start();
    replica_.start();
  }

  auto on(const Ping& ping, sim::NodeId from) { return members_.on(ping, from); }
  auto on(const AskPing& request, sim::NodeId from) { return members_.on(request, from); }
  void on(const Heartbeat& heartbeat, sim::NodeId from) { members_.on(heartbeat, from); }
  template <class Message>
  auto on(const Message& message, sim::NodeId from) {
    return replica_.on(message, from);
  }

  const Members& members() const { return members_; }
  const Replica& replica() const { return replica_; }

 private:
  Members members_;
  Replica replica_;
};

}  // namespace ordeal::protocols::gossip
