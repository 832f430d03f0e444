#include "protocols/lease_lock/lock_server.hpp"

#include <utility>

namespace ordeal::protocols::lease_lock {

LockServer::LockServer(sim::Node& node, const Options& options)
    : node_(node), options_(options), file_(node, "tokens") {
  file_.recover([this](Grant grant) { last_token_ = grant.token; });
  // Leases are not persisted, so wait until any lease granted before the crash has expired.
  const bool may_have_granted = last_token_ != 0;
  if (may_have_granted && options_.rules.restart_waits) {
    no_grants_until_ = node_.clock().monotonic() + options_.lease;
  }
}

Grant LockServer::on(const Acquire& request, sim::NodeId /*from*/) {
  const sim::Duration now = node_.clock().monotonic();
  if (now < no_grants_until_) return {};
  Lease& lease = leases_[request.lock];
  if (now < lease.until) {
    const bool is_holder = lease.acquire_request.holder == request.holder;
    if (is_holder && lease.acquire_request.serial == request.serial)
      return make_grant(request.lock, lease.token);
    // The holder may have abandoned a lease that is still valid here, so its next request gets a
    // new token.
    if (!is_holder || request.serial < lease.acquire_request.serial) return {};
  }
  // Pitfall: record the lease before the sync, or two concurrent requests could both get the lock.
  const Token token = ++last_token_;
  lease = {request, token, now, now + options_.lease};
  file_.append({token});
  return make_grant(request.lock, token);
}

// Pitfall: a duplicate request may arrive while the token is being written. An immediate reply
// would reveal a token that a crash could lose and the next incarnation could issue to another
// client. Also, if the server pauses during the sync, the lease may expire and pass to another
// client.
Grant LockServer::make_grant(const std::string& lock, Token token) {
  if (options_.rules.token_is_synced) file_.sync();
  Lease& lease = leases_[lock];
  if (lease.token != token) return {};
  // The sync for a duplicate request can finish before that for the original. The first reply is
  // the grant: the client may release the lock before the other handler resumes.
  if (!std::exchange(lease.is_granted, true)) {
    node_.emit(Granted{lock, lease.acquire_request.holder, token, lease.from.count(),
                       lease.until.count()});
  }
  return {token};
}

Released LockServer::on(const Release& request, sim::NodeId /*from*/) {
  Lease& lease = leases_[request.lock];
  if (lease.token != request.token) return {false};
  lease.until = {};
  node_.emit(LockReleased{request.lock, request.token});
  return {true};
}

}  // namespace ordeal::protocols::lease_lock
