#include "protocols/algorithms/lease_lock/lock_server.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::lease_lock {

// Pitfall: concurrent proposals may be committed in any order, so tokens may arrive out of order.
Grant LeaseTable::apply(const RecordLease& lease) {
  RecordLease& latest = state.leases[lease.request.lock];
  if (lease.token > latest.token) latest = lease;
  state.last_token = std::max(state.last_token, lease.token);
  return {lease.token};
}

Released LeaseTable::apply(const Release& release) {
  const auto lease = state.leases.find(release.lock);
  if (lease == state.leases.end() || lease->second.token != release.token) return {false};
  state.leases.erase(lease);
  return {true};
}

LockServer::LockServer(sim::Node& node, const Options& options)
    : node_(node), options_(options), replica_(node, options.group.replica_options()) {
  replica_.on_leadership([this](rsm::Epoch) { take_over(); });
  replica_.serve<Acquire>(
      [this](const Acquire& request, const rsm::Caller&) { return acquire(request); });
  replica_.serve<Release>([this](const Release& request, const rsm::Caller& caller) {
    return release(request, caller.id);
  });
}

// A new leader cannot know when a recorded lease began, only that it began in the past.
void LockServer::take_over() {
  const LeaseTableState& table = replica_.machine().state;
  last_token_ = table.last_token;
  if (options_.rules.old_timers_are_discarded) leases_.clear();
  if (!options_.rules.restart_waits) return;
  const sim::Duration until = node_.clock().monotonic() + options_.lease;
  for (const auto& [lock, record] : table.leases) leases_.try_emplace(lock, Lease{record, until});
}

rsm::Result<Grant> LockServer::acquire(const Acquire& request) {
  const rsm::Epoch epoch = replica_.epoch();
  if (epoch == 0) return rsm::Status::not_leader;
  const sim::Duration now = node_.clock().monotonic();
  Lease& lease = leases_[request.lock];
  if (now < lease.until) {
    const Acquire& first = lease.record.request;
    const bool is_holder = first.holder == request.holder;
    if (is_holder && first.serial == request.serial)
      return make_grant(request.lock, lease.record.token);
    // The holder may have abandoned a lease that is still valid here, so its next request gets a
    // new token.
    if (!is_holder || request.serial < first.serial) return Grant{};
  }
  // Pitfall: start the timer before the proposal, or two concurrent requests could both get the
  // lock.
  const RecordLease record{request, ++last_token_};
  lease = {record, now + options_.lease, true};
  node_.emit(LeaseStarted{request.lock, options_.lease});
  node_.spawn("record", [this, epoch, record] { replica_.propose(epoch, record); });
  return make_grant(request.lock, record.token);
}

// Pitfall: a duplicate request may arrive while the token is being committed. An immediate reply
// would reveal a token that a crash could lose and the next leader could issue to another client.
// Also, if the commit is slow, the lease may expire and pass to another client.
rsm::Result<Grant> LockServer::make_grant(const std::string& lock, Token token) {
  const rsm::Epoch epoch = replica_.epoch();
  // A higher committed token of another lock does not imply that this lease is committed.
  const auto is_pending = [&] {
    const Lease& current = leases_[lock];
    if (current.record.token != token || !current.is_new) return false;
    const auto& committed = replica_.machine().state.leases;
    return !committed.contains(lock) || committed.at(lock).token < token;
  };
  if (options_.rules.token_is_synced)
    replica_.changed().wait([&] { return !replica_.leads(epoch) || !is_pending(); });
  if (!replica_.leads(epoch)) return rsm::Status::unknown;
  Lease& lease = leases_[lock];
  if (lease.record.token != token) return Grant{};
  if (std::exchange(lease.is_new, false))
    node_.emit(Granted{lock, lease.record.request.holder, token, epoch});
  return Grant{token};
}

rsm::Result<Released> LockServer::release(const Release& request, rsm::RequestId id) {
  const rsm::Epoch epoch = replica_.epoch();
  if (epoch == 0) return rsm::Status::not_leader;
  node_.emit(LockReleased{request.lock, request.token});
  const rsm::Result<Released> released = replica_.propose(epoch, request, id);
  Lease& lease = leases_[request.lock];
  if (released && lease.record.token == request.token) lease.until = {};
  return released;
}

}  // namespace ordeal::protocols::lease_lock
