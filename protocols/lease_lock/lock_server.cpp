#include "protocols/lease_lock/lock_server.hpp"

#include <utility>

namespace ordeal::protocols::lease_lock {

LockServer::LockServer(sim::Node& node, const Options& options)
    : node_(node), options_(options), file_(node, "tokens") {
  file_.recover([this](Grant grant) { last_token_ = grant.token; });
  // Leases are in memory only. Whatever an earlier life granted has run out after this.
  const bool may_have_granted = last_token_ != 0;
  if (may_have_granted && options_.rules.restart_waits) {
    silent_until_ = node_.clock().monotonic() + options_.lease;
  }
}

Grant LockServer::on(const Acquire& asked, sim::NodeId /*from*/) {
  const sim::Duration now = node_.clock().monotonic();
  if (now < silent_until_) return {};
  Lease& lease = leases_[asked.lock];
  if (now < lease.until) {
    const bool is_holder = lease.wish.holder == asked.holder;
    if (is_holder && lease.wish.serial == asked.serial) return tell(asked.lock, lease.token);
    // The holder may have given up a lease that is still good here: its next wish gets a new token.
    if (!is_holder || asked.serial < lease.wish.serial) return {};
  }
  // Trap: the lease stands before the disk is waited for, or two who ask at once both get it.
  const Token token = ++last_token_;
  lease = {asked, token, now, now + options_.lease};
  file_.append({token});
  return tell(asked.lock, token);
}

// Trap: a copy of the question comes while the token is being written. Answered at once, it tells
// what a crash takes back and the next life gives to somebody else. And whoever is paused while the
// disk is at work may find that the lease has run out and passed on.
Grant LockServer::tell(const std::string& lock, Token token) {
  if (options_.rules.token_is_synced) file_.sync();
  Lease& lease = leases_[lock];
  if (lease.token != token) return {};
  // The sync for a duplicate request can finish before that for the original. The first reply is
  // the grant: the client may release the lock before the other handler resumes.
  if (!std::exchange(lease.is_granted, true)) {
    node_.note(Granted{lock, lease.wish.holder, token, lease.from.count(), lease.until.count()});
  }
  return {token};
}

Released LockServer::on(const Release& asked, sim::NodeId /*from*/) {
  Lease& lease = leases_[asked.lock];
  if (lease.token != asked.token) return {false};
  lease.until = {};
  node_.note(GivenBack{asked.lock, asked.token});
  return {true};
}

}  // namespace ordeal::protocols::lease_lock
