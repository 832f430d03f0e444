// Implements the follower's side of Zab's three phases (Zab paper, section 4). The follower sends
// its leader one request at a time. It returns to leader election when a request times out or the
// response does not come from the leader of the expected epoch.
#include <algorithm>

#include "protocols/coordination/facts.hpp"
#include "protocols/coordination/server.hpp"
#include "protocols/lib/ask_until.hpp"

namespace ordeal::protocols::coordination {

void Server::follow(sim::NodeId leader) {
  role_ = Role::follower;
  leader_ = leader;
  const auto ask = [&](const auto& question) {
    const sim::Duration deadline = node_.clock().monotonic() + options_.silence;
    return ask_until(node_, leader, question, deadline, options_.answer_timeout);
  };

  // Phase 1: discovery.
  const auto offer = ask(FollowerInfo{history_.promised()});
  if (!offer || offer->epoch == 0 || offer->epoch < history_.promised()) return;
  const Epoch epoch = offer->epoch;
  // Two prospective leaders may propose the same epoch, and only the one that collects promises
  // from a quorum may use it. A repeated promise must therefore not count, since the first may have
  // gone to the other leader.
  const bool is_new = epoch > history_.promised();
  if (is_new) history_.promise(epoch);
  node_.note(Promised{epoch});
  const auto start = ask(AckEpoch{epoch, is_new, history_.standing()});
  if (!start || start->epoch != epoch) return;

  // Phase 2: synchronization.
  history_.adopt(*start);
  delivered_ = std::min(delivered_, history_.size());  // decreases only in broken variants
  epoch_ = epoch;
  is_serving_ = true;
  node_.take_role("follower", epoch);

  // Phase 3: broadcast.
  while (true) {
    node_.note(Told{history_.standing()});
    const auto news = ask(Ack{epoch, history_.last(), decided()});
    if (!news || news->epoch != epoch) return;
    if (!news->transactions.empty()) {
      history_.append(news->transactions);
      node_.reached("proposal_unsynced");
      if (options_.rules.ack_is_synced) history_.sync();
    }
    deliver(news->decided);
  }
}

}  // namespace ordeal::protocols::coordination
