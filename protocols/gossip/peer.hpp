#pragma once
// Nodes that need no leader and no quorum. Each has a copy of everything, changes it at once, and
// tells the others when it can; each finds out by itself who is down. Nothing here is agreed upon,
// and so nothing has to wait: a node serves its clients while it is cut off from everybody.
//
// Promises: a change that a node has acknowledged is never lost; once nothing is cut and nothing
// changes, all nodes soon hold the same; and who is down is found out by everybody, while who lives
// is not held dead for long. It does not promise that a read sees what others wrote before, nor
// that a node still has after a crash what it had heard: others tell it again. It tolerates crashes
// with the loss of anything not synced, messages that are lost, late, doubled and out of order,
// partitions, pauses, and clocks that are wrong. Not built: sets without the names of removed
// elements (A. Bieniusa and others, 2012), nodes that join or leave.
//
// Simpler than real libraries: the only map is that of the keys, so nothing is nested or moved (as
// in Loro); a stamp is taken however far ahead it is (not in TinyBase); a write that changes
// nothing still is one (not in Automerge); and registers go by stamps (in Yjs by their writers).
//
//   value     counters, sets and registers that merge   (Shapiro and others 2011)
//   sequence  lists that merge                          (Roh and others 2011)
//   replica   clients, rumours, anti-entropy            (Demers and others 1987)
//   members   who is there, and who is down             (Das and others 2002)
//   heartbeats, arrivals   the same by timeouts and phi (Hayashibara and others 2004)
//   properties.hpp   what must hold

#include "protocols/gossip/members.hpp"
#include "protocols/gossip/replica.hpp"

namespace ordeal::protocols::gossip {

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
