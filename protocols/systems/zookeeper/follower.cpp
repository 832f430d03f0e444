// Implements the follower's side of Zab's three phases (Zab paper, section 4). The follower sends
// its leader one request at a time. It returns to leader election when a request times out or the
// response does not come from the leader of the expected epoch.
#include <algorithm>

#include "protocols/lib/call_with_retries.hpp"
#include "protocols/systems/zookeeper/events.hpp"
#include "protocols/systems/zookeeper/server.hpp"

namespace ordeal::protocols::zookeeper {

void Server::follow(sim::NodeId leader) {
  role_ = Role::follower;
  leader_ = leader;
  const auto call_leader = [&](const auto& request) {
    const sim::Duration deadline = node_.clock().monotonic() + options_.election_timeout;
    return call_with_retries(node_, leader, request, deadline, options_.rpc_timeout);
  };

  // Phase 1: discovery.
  const auto offer = call_leader(FollowerInfo{history_.promised()});
  if (!offer || offer->epoch == 0 || offer->epoch < history_.promised()) return;
  const Epoch epoch = offer->epoch;
  // Two prospective leaders may propose the same epoch, and only the one that collects promises
  // from a quorum may use it. A repeated promise must therefore not count, since the first may have
  // gone to the other leader.
  const bool is_new = epoch > history_.promised();
  if (is_new) history_.promise(epoch);
  node_.emit(Promised{epoch});
  const auto start = call_leader(AckEpoch{epoch, is_new, history_.summary()});
  if (!start || start->epoch != epoch) return;

  // Phase 2: synchronization.
  history_.adopt(*start);
  delivered_ = std::min(delivered_, history_.size());  // decreases only in broken variants
  epoch_ = epoch;
  is_serving_ = true;
  node_.take_role("follower", epoch);

  // Phase 3: broadcast.
  while (true) {
    node_.emit(HistoryReported{history_.summary()});
    const auto proposals = call_leader(Ack{epoch, history_.last(), committed()});
    if (!proposals || proposals->epoch != epoch) return;
    if (!proposals->transactions.empty()) {
      history_.append(proposals->transactions);
      node_.reached("proposal_unsynced");
      if (options_.rules.ack_is_synced) history_.sync();
    }
    deliver(proposals->committed);
  }
}

}  // namespace ordeal::protocols::zookeeper
