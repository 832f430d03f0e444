// Propagates updates to downstream servers and tracks their acknowledgments. In the star topology
// (primary-backup), every backup is directly downstream of the primary. In chain replication, each
// server forwards to its successor only, which spreads the sending load evenly.
#include <algorithm>

#include "protocols/algorithms/primary_backup/events.hpp"
#include "protocols/algorithms/primary_backup/server.hpp"

namespace ordeal::protocols::primary_backup {

bool Server::serves(std::uint64_t view) const {
  return view_.number == view && !view_.members.empty() && store_.standing().view == view;
}

// Returns the servers to which this server sends updates. Servers outside the view receive updates
// too, from the primary or the tail of the chain, so that they can catch up and join.
std::vector<sim::NodeId> Server::downstream() const {
  const auto self = std::ranges::find(view_.members, node_.id());
  if (self == view_.members.end()) return {};
  const bool is_last = self + 1 == view_.members.end();
  if (options_.is_chain && !is_last) return {*(self + 1)};
  std::vector<sim::NodeId> others;
  for (const sim::NodeId server : options_.servers) {
    const bool is_downstream = options_.is_chain ? !is_member(view_, server) : leads();
    if (server != node_.id() && is_downstream) others.push_back(server);
  }
  return others;
}

// Starts replicating to each downstream server.
// REQUIRES: called once per view, after `adopt_view()` has cleared the previous view's followers.
void Server::start_replication() {
  for (const sim::NodeId server : downstream()) {
    followers_[server].is_required = is_member(view_, server);
    node_.spawn("replicate", [this, server, view = view_.number] { replicate_to(server, view); });
  }
}

// Replicates to the downstream server `to` until `view` ends. Runs in its own fiber. Proposes a
// view without `to` if it stops responding.
void Server::replicate_to(sim::NodeId to, std::uint64_t view) {
  sim::Duration last_contact = node_.clock().monotonic();
  while (true) {
    changed_.wait([&] { return !serves(view) || followers_[to].acknowledged < store_.position(); });
    if (!serves(view)) return;
    const std::optional<Held> response = replicate_once(to, followers_[to]);
    if (!serves(view)) return;
    Follower& follower = followers_[to];
    const sim::Duration now = node_.clock().monotonic();
    if (response && response->view == view) {
      last_contact = now;
      follower.is_unresponsive = false;
      follower.acknowledged = std::max(follower.acknowledged, std::optional(response->position));
      if (!follower.is_joining && !is_member(view_, to)) try_add_to_view(to);
      changed_.notify_all();
    } else if (follower.is_required && now - last_contact > options_.failure_timeout) {
      follower.is_unresponsive = true;
      changed_.notify_all();
      View next{view + 1, view_.members};
      std::erase(next.members, to);
      propose(next);
    } else if (response) {
      node_.sleep(options_.heartbeat);
    }
  }
}

// Sends the missing updates if they are still available, and otherwise a full state transfer.
// Returns nullopt on timeout.
std::optional<Held> Server::replicate_once(sim::NodeId to, const Follower& follower) {
  if (!follower.acknowledged || !store_.has_after(*follower.acknowledged)) {
    return node_.call(to, Copy{view_, store_.snapshot()}, options_.round_timeout);
  }
  const Update update{view_.number, *follower.acknowledged + 1,
                      store_.after(*follower.acknowledged)};
  return node_.call(to, update, options_.round_timeout);
}

// Proposes a view that includes `server`, if it has caught up. Its acknowledgment is required from
// this moment on. Otherwise the view service could add it while this server, not yet aware of that,
// commits updates without it. If all other servers then failed, it would become primary and lack
// acknowledged updates.
void Server::try_add_to_view(sim::NodeId server) {
  Follower& joiner = followers_[server];
  if (joiner.acknowledged < acknowledged_position()) return;
  joiner.is_joining = true;
  joiner.is_required = options_.rules.wait_for_joining_backup;
  View next{view_.number + 1, view_.members};
  next.members.push_back(server);
  node_.spawn("propose", [this, next] { propose(next); });
}

// Returns the highest position that enough downstream servers have acknowledged, as required by
// `Options::acknowledged_by`.
std::uint64_t Server::acknowledged_position() const {
  std::uint64_t least = store_.position();
  std::uint64_t greatest = 0;
  bool is_alone = true;
  for (const auto& [server, follower] : followers_) {
    if (!follower.is_required) continue;
    if (follower.is_unresponsive && !options_.rules.wait_until_backup_removed) continue;
    is_alone = false;
    least = std::min(least, follower.acknowledged.value_or(0));
    greatest = std::max(greatest, follower.acknowledged.value_or(0));
  }
  if (options_.acknowledged_by == AcknowledgedBy::all) return least;
  const bool needs_no_acks = is_alone || options_.acknowledged_by == AcknowledgedBy::none;
  return needs_no_acks ? store_.position() : greatest;
}

Held Server::on(const Copy& copy, sim::NodeId) {
  const std::uint64_t view = copy.view.number;
  adopt_view(copy.view);
  if (view_.number != view || view_.members.empty()) return {};
  if (copy.snapshot.standing > store_.standing()) {  // ignore a stale copy
    const bool was_serving = serves(view);
    store_.replace(copy.snapshot);
    node_.emit(BackupUpdated{store_.position(), store_.snapshot().fingerprint});
    if (!was_serving) start_replication();
    changed_.notify_all();
  }
  return sync_and_acknowledge(view);
}

Held Server::on(const Update& update, sim::NodeId) {
  if (!accepts_updates_in(update.view) || update.first > store_.position() + 1) return {};
  const std::uint64_t known = store_.position() + 1 - update.first;
  if (known < update.commands.size()) {
    store_.apply(
        {update.commands.begin() + static_cast<std::ptrdiff_t>(known), update.commands.end()});
    node_.emit(BackupUpdated{store_.position(), store_.snapshot().fingerprint});
    changed_.notify_all();
  }
  return sync_and_acknowledge(update.view);
}

bool Server::accepts_updates_in(std::uint64_t view) const {
  return serves(view) || !options_.rules.old_view_is_refused;
}

// Syncs the store and returns the position that this server and all downstream servers have on
// disk. The wait for downstream servers is bounded, so that the upstream server does not consider
// this one failed.
Held Server::sync_and_acknowledge(std::uint64_t view) {
  const std::uint64_t position = store_.position();
  store_.sync();
  node_.reached("update_synced");
  changed_.wait(options_.round_timeout / 2,
                [&] { return !accepts_updates_in(view) || acknowledged_position() >= position; });
  if (!accepts_updates_in(view)) return {};
  return {view, std::min(position, acknowledged_position())};
}

}  // namespace ordeal::protocols::primary_backup
