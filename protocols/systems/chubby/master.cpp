#include "protocols/systems/chubby/master.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::chubby {

Server::Server(sim::Node& machine, const Cell& cell)
    : cell_(cell),
      replica_(machine.component(cell.group.component), cell.group.replica_options(),
               machine.component(cell.group.component), cell.rules) {
  replica_.on_leadership([this](rsm::Epoch epoch) {
    const auto master = master_ = std::make_shared<Master>(replica_, cell_, epoch);
    master->run();
  });
  forward_to_master<OpenSession, KeepAlive, GetContents, SetContents, Delete, Acquire, Release,
                    EndSession>();
}

template <class... M>
void Server::forward_to_master() {
  (replica_.serve<M>([this](const M& request, const rsm::Caller&) {
    const std::shared_ptr<Master> master = master_;  // a later epoch may replace `master_`
    return master && master->leads() ? master->on(request) : rsm::Status::not_leader;
  }),
   ...);
}

// Fail-over (section 2.9)

// The previous master may have extended any lease just before this epoch began, and any client may
// be caching any file.
Master::Master(rsm::Replica<Database>& replica, const Cell& cell, rsm::Epoch epoch)
    : replica_(replica), node_(replica.node()), cell_(cell), epoch_(epoch) {
  const auto lease = cell_.rules.failover_extends_leases ? cell_.session_lease : sim::Duration{};
  for (const auto& [session, record] : database().state.sessions) {
    if (record.has_ended) continue;
    const auto client = add_client(session, lease);
    if (cell_.rules.failover_flushes_caches) invalidate(*client, "");
  }
  node_.emit(MasterTookOver{epoch_, clients_.size()});
}

bool Master::is_current(const Call& call) const {
  return call.epoch == epoch_ || !cell_.rules.epoch_is_checked;
}

// Returns the reply to a call that has another epoch or no open session. Only the real master may
// declare a session expired.
template <class Reply>
rsm::Result<Reply> Master::reject(const Call& call) {
  if (call.epoch > epoch_) return rsm::Status::not_leader;
  if (find_client(call.session)) return Reply{Code::stale_epoch};
  if (!confirm_mastership()) return rsm::Status::unknown;
  return Reply{Code::session_expired};
}

// Blocks, and returns true if no later epoch had begun at the time of the call.
bool Master::confirm_mastership() { return replica_.read_barrier() == rsm::Status::ok && leads(); }

// Sessions (section 2.8)

void Master::run() {
  for (const auto& [session, record] : database().state.sessions) {
    if (record.has_ended) free_locks_later(session);
  }
  while (leads()) {
    sim::Duration next_expiry = now() + cell_.session_lease;
    for (const auto& [session, client] : clients_) {
      if (client->until <= now()) end_session(session);
      if (!client->is_ending) next_expiry = std::min(next_expiry, client->until);
    }
    replica_.changed().wait(next_expiry - now(), [&] { return !leads(); });
  }
  for (const auto& entry : clients_) entry.second->has_news.notify_all();
}

std::shared_ptr<Master::Client> Master::add_client(SessionId session, sim::Duration lease) {
  node_.emit(LeaseGranted{session});
  return clients_[session] = std::make_shared<Client>(Client{sim::Condition(node_), now() + lease});
}

// Returns null if the session has ended or is about to.
std::shared_ptr<Master::Client> Master::find_client(SessionId session) const {
  const auto found = clients_.find(session);
  return found == clients_.end() || found->second->is_ending ? nullptr : found->second;
}

rsm::Result<Lease> Master::on(const OpenSession& request) {
  const rsm::Result<Lease> opened = replica_.propose(epoch_, request);
  if (!opened) return opened;
  add_client(opened->session, cell_.session_lease);
  return Lease{Code::ok, opened->session, epoch_, cell_.session_lease};
}

rsm::Result<Lease> Master::on(const KeepAlive& request) {
  const sim::Duration received = now();
  const auto client = find_client(request.call.session);
  if (!client || request.call.epoch > epoch_) return reject<Lease>(request.call);
  // Pitfall: an acknowledgment for an earlier master says nothing about our invalidations.
  if (is_current(request.call)) {
    const auto is_done = [&](const Invalidation& sent) {
      return sent.number <= request.acknowledged;
    };
    if (std::erase_if(client->invalidations, is_done) != 0) replica_.changed().notify_all();
  }
  client->has_news.wait(
      std::min(request.hold, client->until - cell_.renewal_margin() - now()),
      [&] { return !leads() || request.call.epoch != epoch_ || !client->invalidations.empty(); });
  if (client->is_ending) return reject<Lease>(request.call);
  // Pitfall: choose the end of the lease before confirming the mastership. Only then does the
  // extension by the next master cover it, however long we pause in between.
  const sim::Duration until = client->until = now() + cell_.session_lease;
  node_.emit(LeaseGranted{request.call.session});
  if (cell_.rules.extension_needs_quorum ? !confirm_mastership() : !leads())
    return rsm::Status::unknown;
  node_.reached("lease_extended");
  Lease lease{Code::ok, request.call.session, epoch_, until - received};
  for (const Invalidation& sent : client->invalidations) lease.invalidations.push_back(sent.name);
  lease.through = client->last_invalidation;
  return lease;
}

// The client has emptied its cache and will not use the session again.
rsm::Result<Done> Master::on(const EndSession& request) {
  if (const auto client = find_client(request.session)) {
    client->cached.clear();
    client->invalidations.clear();
    replica_.changed().notify_all();
    end_session(request.session);
  }
  if (!confirm_mastership()) return rsm::Status::unknown;
  return Done{};
}

// Starts to end a session, unless that is in progress. Does not block.
void Master::end_session(SessionId session) {
  const auto client = clients_.at(session);
  if (std::exchange(client->is_ending, true)) return;
  node_.spawn("end_session", [this, self = shared_from_this(), client, session] {
    // Pitfall: a change in progress may create one more ephemeral file.
    replica_.changed().wait([&] { return !leads() || client->pending_changes == 0; });
    const Names files =
        cell_.rules.expiry_invalidates ? database().ephemeral_files_of(session) : Names{};
    if (!invalidate_and_propose(files, EndSession{session})) return;
    clients_.erase(session);
    if (database().state.sessions.contains(session)) free_locks_later(session);
  });
}

// Locks (section 2.4)

// The lock-delay lets the requests of a failed holder drain from the network. It protects servers
// that do not check sequencers, but only against delays shorter than itself.
void Master::free_locks_later(SessionId session) {
  node_.after(cell_.rules.locks_are_delayed ? cell_.lock_delay : sim::Duration{},
              [&replica = replica_, epoch = epoch_, session] {
                replica.propose(epoch, FreeLocks{session});
              });
}

// Pitfall: a refusal must go through the log too. Otherwise a delayed copy of the request could
// acquire the lock later, for a client that does not know and never releases it.
rsm::Result<Done> Master::on(const Acquire& request) {
  if (!is_current(request.call)) return reject<Done>(request.call);
  replica_.changed().wait(request.wait,
                          [&] { return !leads() || database().is_available(request); });
  return replica_.propose(epoch_, request);
}

rsm::Result<Done> Master::on(const Release& request) {
  if (!is_current(request.call)) return reject<Done>(request.call);
  return replica_.propose(epoch_, request);
}

// Caching (section 2.7)

rsm::Result<FileData> Master::on(const GetContents& request) {
  const auto client = find_client(request.call.session);
  if (!client || !is_current(request.call)) return reject<FileData>(request.call);
  if (!confirm_mastership()) return rsm::Status::unknown;
  FileData file = database().read(request.name);
  file.is_cacheable =
      !being_written_.contains(request.name) || !cell_.rules.written_file_is_uncacheable;
  const bool is_absent = file.generation == 0 && file.children.empty();
  if (file.is_cacheable && (!is_absent || cell_.rules.absence_is_invalidated))
    client->cached.insert(request.name);
  return file;
}

template <class M>
rsm::Result<Done> Master::change_file(const M& request) {
  const auto client = find_client(request.call.session);
  if (!client || !is_current(request.call)) return reject<Done>(request.call);
  ++client->pending_changes;
  const rsm::Result<Done> result = invalidate_and_propose({request.name}, request);
  if (--client->pending_changes == 0 && client->is_ending) replica_.changed().notify_all();
  return result;
}

// Proposes `command`, which changes `files`, once no client can read them or their directories from
// its cache.
template <class M>
rsm::Result<Done> Master::invalidate_and_propose(const Names& files, const M& command) {
  Names names = files;
  for (const std::string& file : files) {
    if (!directory_of(file).empty()) names.push_back(directory_of(file));
  }
  for (const std::string& name : names) {
    being_written_.insert(name);
    for (const auto& entry : clients_) {
      if (entry.second->cached.erase(name) != 0) invalidate(*entry.second, name);
    }
  }
  while (cell_.rules.write_waits_for_caches && leads() && cached_until(names) > now()) {
    const sim::Duration until = cached_until(names);
    replica_.changed().wait(until - now(), [&] { return !leads() || cached_until(names) < until; });
  }
  if (!names.empty()) node_.reached("caches_invalidated");
  const rsm::Result<Done> result = replica_.propose(epoch_, command);
  for (const std::string& name : names) being_written_.erase(being_written_.find(name));
  return result;
}

void Master::invalidate(Client& client, const std::string& name) {
  client.invalidations.push_back({++client.last_invalidation, name, client.until});
  client.has_news.notify_all();
}

// Returns the time until which some client may still read one of `names` from its cache. That
// includes the invalidations that concurrent writes have queued.
sim::Duration Master::cached_until(const Names& names) const {
  sim::Duration until{};
  for (const auto& entry : clients_) {
    for (const Invalidation& sent : entry.second->invalidations) {
      if (sent.name.empty() ? !names.empty() : std::ranges::count(names, sent.name) != 0)
        until = std::max(until, sent.deadline);
    }
  }
  return until;
}

}  // namespace ordeal::protocols::chubby
