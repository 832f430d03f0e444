// The line of servers: who is behind whom, what they are told, and who counts. In a star everybody
// is behind the leader. In a chain each has one behind it, so that no machine has to send more
// than another.
#include <algorithm>

#include "protocols/replication/facts.hpp"
#include "protocols/replication/server.hpp"

namespace ordeal::protocols::replication {

bool Server::serves(std::uint64_t view) const {
  return view_.number == view && !view_.members.empty() && store_.standing().view == view;
}

// Those who are in no view are told as well, so that they can be let in: by the leader, or by the
// last of a chain.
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

// Once in a view, and hear_of() has forgotten the followers of the last one.
void Server::begin_line() {
  for (const sim::NodeId server : behind()) {
    followers_[server].counts = is_member(view_, server);
    node_.spawn("tell", [this, server, view = view_.number] { tell(server, view); });
  }
}

// One fiber for each server behind us, as long as the view lasts.
void Server::tell(sim::NodeId to, std::uint64_t view) {
  sim::Duration heard_at = node_.clock().monotonic();
  while (true) {
    changed_.wait([&] { return !serves(view) || followers_[to].held < store_.position(); });
    if (!serves(view)) return;
    const std::optional<Held> answer = tell_once(to, followers_[to]);
    if (!serves(view)) return;
    Follower& follower = followers_[to];
    const sim::Duration now = node_.clock().monotonic();
    if (answer && answer->view == view) {
      heard_at = now;
      follower.is_silent = false;
      follower.held = std::max(follower.held, std::optional(answer->position));
      if (!follower.is_joining && !is_member(view_, to)) let_join(to);
      changed_.notify_all();
    } else if (follower.counts && now - heard_at > options_.patience) {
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

// What it lacks, if we still have that; else everything.
std::optional<Held> Server::tell_once(sim::NodeId to, const Follower& follower) {
  if (!follower.held || !store_.has_after(*follower.held)) {
    return node_.call(to, Copy{view_, store_.contents()}, options_.round_timeout);
  }
  const Update update{view_.number, *follower.held + 1, store_.after(*follower.held)};
  return node_.call(to, update, options_.round_timeout);
}

// Trap: the view service lets it in, we do not know yet and answer clients without it. Then all
// others fail, and it leads, and lacks what we have acknowledged. So it counts from now on.
void Server::let_join(sim::NodeId server) {
  Follower& joiner = followers_[server];
  if (joiner.held < held_through()) return;
  joiner.is_joining = true;
  joiner.counts = options_.rules.joiner_counts_at_once;
  View next{view_.number + 1, view_.members};
  next.members.push_back(server);
  node_.spawn("propose", [this, next] { propose(next); });
}

// Enough of those behind us have everything up to there.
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
  const bool asks_nobody = is_alone || options_.acknowledged_by == AcknowledgedBy::none;
  return asks_nobody ? store_.position() : greatest;
}

Held Server::on(const Copy& copy, sim::NodeId) {
  const std::uint64_t view = copy.view.number;
  hear_of(copy.view);
  if (view_.number != view || view_.members.empty()) return {};
  if (copy.contents.standing > store_.standing()) {  // else it is late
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

// How far we have it, on disk, and everybody behind us. Waits for them, but not so long that who is
// before us takes us for dead.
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
