// Implements sessions (Hunt et al. 2010, sections 2.1 and 4.4). An ephemeral znode exists as long
// as its client keeps sending pings. The leader decides when a session expires and proposes the
// expiry as a transaction, so every server applies it at the same position in the history.
#include "protocols/systems/zookeeper/events.hpp"
#include "protocols/systems/zookeeper/server.hpp"

namespace ordeal::protocols::zookeeper {

void Server::on(const Ping& ping, sim::NodeId) {
  if (role_ == Role::leader) last_ping_[ping.session] = node_.clock().monotonic();
}

// Expires sessions that have timed out. A new leader has received no pings yet, so it grants every
// session a full timeout.
//
// A leader that resumes from a pause sees the elapsed time before it sees the queued pings, and
// expires the sessions of healthy clients. ZooKeeper behaves the same way.
void Server::expire_sessions() {
  const sim::Duration now = node_.clock().monotonic();
  for (const std::uint64_t session : tree_.sessions()) {
    const sim::Duration last_ping = last_ping_.try_emplace(session, now).first->second;
    if (now - last_ping < options_.session_timeout) continue;
    last_ping_[session] = now;  // avoid proposing the expiry again while it is pending
    node_.emit(SessionExpired{session});
    if (options_.rules.replicate_session_expiry) {
      propose({.session = session, .xid = Tree::kCloseXid, .action = Action::end_session});
    } else {
      tree_.end_session(session);
    }
  }
}

}  // namespace ordeal::protocols::zookeeper
