// Propagates updates to downstream servers and tracks their acknowledgments. In the star topology
// (primary-backup), every backup is directly downstream of the primary. In chain replication, each
// server forwards to its successor only, which spreads the sending load evenly.
#include <algorithm>

#include "protocols/replication/facts.hpp"
#include "protocols/replication/server.hpp"

namespace ordeal::protocols::replication {

bool Server::serves(std::uint64_t view) const {
  return view_.number == view && !view_.members.empty() && store_.standing().view == view;
}

// Returns the servers to which this server sends updates. Servers outside the view receive updates
// too, from the primary or the tail of the chain, so that they can catch up and join.
std::vector<sim::NodeId> Server::behind() const {
  const auto self = std::ranges::find(view_.members, node_.id());
  if (self == view_.members.end()) return {};
  const bool is_last = self + 1 == view_.members.end();
  if (options_.is_chain && !is_last) return {*(self + 1)};
  std::vector<sim::NodeId> others;
  for (const sim::NodeId server : options_.servers) {
    const bool is_behind = options_.is_chain ? !is_member(view_, server) : leads();
    if (server != node_.id() && is_behind) others.push_back(server);
  }
  return others;
}

// Starts replicating to each downstream server.
// REQUIRES: called once per view, after `hear_of()` has cleared the previous view's followers.
void Server::begin_line() {
  for (const sim::NodeId server : behind()) {
    followers_[server].counts = is_member(view_, server);
    node_.spawn("tell", [this, server, view = view_.number] { replicate_to(server, view); });
  }
}

// Replicates to the downstream server `to` until `view` ends. Runs in its own fiber. Proposes a
// view without `to` if it stops responding.
void Server::replicate_to(sim::NodeId to, std::uint64_t view) {
  sim::Duration heard_at = node_.clock().monotonic();
  while (true) {
    changed_.wait([&] { return !serves(view) || followers_[to].held < store_.position(); });
    if (!serves(view)) return;
    const std::optional<Held> answer = replicate_once(to, followers_[to]);
    if (!serves(view)) return;
    Follower& follower = followers_[to];
    const sim::Duration now = node_.clock().monotonic();
    if (answer && answer->view == view) {
      heard_at = now;
      follower.is_silent = false;
      follower.held = std::max(follower.held, std::optional(answer->position));
      if (!follower.is_joining && !is_member(view_, to)) let_join(to);
      changed_.notify_all();
    } else if (follower.counts && now - heard_at > options_.failure_timeout) {
      follower.is_silent = true;
      changed_.notify_all();
      View next{view + 1, view_.members};
      std::erase(next.members, to);
      propose(next);
    } else if (answer) {
      node_.sleep(options_.heartbeat);
    }
  }
}

// Sends the missing updates if they are still available, and otherwise a full state transfer.
// Returns nullopt on timeout.
std::optional<Held> Server::replicate_once(sim::NodeId to, const Follower& follower) {
  if (!follower.held || !store_.has_after(*follower.held)) {
    return node_.call(to, Copy{view_, store_.contents()}, options_.round_timeout);
  }
  const Update update{view_.number, *follower.held + 1, store_.after(*follower.held)};
  return node_.call(to, update, options_.round_timeout);
}

// Proposes a view that includes `server`, if it has caught up. Its acknowledgment is required from
// this moment on. Otherwise the view service could add it while this server, not yet aware of that,
// commits updates without it. If all other servers then failed, it would become primary and lack
// acknowledged updates.
void Server::let_join(sim::NodeId server) {
  Follower& joiner = followers_[server];
  if (joiner.held < held_through()) return;
  joiner.is_joining = true;
  joiner.counts = options_.rules.joiner_counts_at_once;
  View next{view_.number + 1, view_.members};
  next.members.push_back(server);
  node_.spawn("propose", [this, next] { propose(next); });
}

// Returns the highest position that enough downstream servers have acknowledged, as required by
// `Options::acknowledged_by`.
std::uint64_t Server::held_through() const {
  std::uint64_t least = store_.position();
  std::uint64_t greatest = 0;
  bool is_alone = true;
  for (const auto& [server, follower] : followers_) {
    if (!follower.counts) continue;
    if (follower.is_silent && !options_.rules.removal_comes_first) continue;
    is_alone = false;
    least = std::min(least, follower.held.value_or(0));
    greatest = std::max(greatest, follower.held.value_or(0));
  }
  if (options_.acknowledged_by == AcknowledgedBy::all) return least;
  const bool needs_no_acks = is_alone || options_.acknowledged_by == AcknowledgedBy::none;
  return needs_no_acks ? store_.position() : greatest;
}

Held Server::on(const Copy& copy, sim::NodeId) {
  const std::uint64_t view = copy.view.number;
  hear_of(copy.view);
  if (view_.number != view || view_.members.empty()) return {};
  if (copy.contents.standing > store_.standing()) {  // ignore a stale copy
    const bool was_in_line = serves(view);
    store_.replace(copy.contents);
    node_.note(Followed{store_.position(), store_.contents().fingerprint});
    if (!was_in_line) begin_line();
    changed_.notify_all();
  }
  return hold(view);
}

Held Server::on(const Update& update, sim::NodeId) {
  if (!listens_in(update.view) || update.first > store_.position() + 1) return {};
  const std::uint64_t known = store_.position() + 1 - update.first;
  if (known < update.commands.size()) {
    store_.apply(
        {update.commands.begin() + static_cast<std::ptrdiff_t>(known), update.commands.end()});
    node_.note(Followed{store_.position(), store_.contents().fingerprint});
    changed_.notify_all();
  }
  return hold(update.view);
}

bool Server::listens_in(std::uint64_t view) const {
  return serves(view) || !options_.rules.old_view_is_refused;
}

// Syncs the store and returns the position that this server and all downstream servers have on
// disk. The wait for downstream servers is bounded, so that the upstream server does not consider
// this one failed.
Held Server::hold(std::uint64_t view) {
  const std::uint64_t position = store_.position();
  store_.sync();
  node_.reached("held");
  changed_.wait(options_.round_timeout / 2,
                [&] { return !listens_in(view) || held_through() >= position; });
  if (!listens_in(view)) return {};
  return {view, std::min(position, held_through())};
}

}  // namespace ordeal::protocols::replication
