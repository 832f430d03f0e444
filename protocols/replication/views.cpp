// Implements a server's handling of view changes. A server that learns of a later view stops
// participating in earlier views, so a deposed primary can no longer obtain its acknowledgments.
#include <algorithm>

#include "protocols/replication/facts.hpp"
#include "protocols/replication/server.hpp"

namespace ordeal::protocols::replication {

bool is_member(const View& view, sim::NodeId server) {
  return std::ranges::find(view.members, server) != view.members.end();
}

void Server::start() {
  node_.take_role("outsider", 0);
  node_.spawn("views", [this] { take_part(); });
}

// Sends heartbeats to the view service and tracks the current view. A member that restarts first
// forces a new view, even if the restart went unnoticed. It cannot safely resume the old view
// because it has forgotten what it sent: as primary, it could assign one position to two commands.
// It has also forgotten which joining servers it proposed, whose acknowledgments are required.
void Server::take_part() {
  while (!knows_view_) {
    const auto now = node_.call(options_.view_service, Alive{}, options_.round_timeout);
    if (!now) continue;
    knows_view_ = true;
    if (!is_member(*now, node_.id()) || !options_.rules.new_incarnation_needs_view) break;
    view_.number = now->number;
    propose({now->number + 1, now->members});
  }
  while (true) {
    const auto now = node_.call(options_.view_service, Alive{}, options_.round_timeout);
    if (now) hear_of(*now);
    node_.sleep(options_.heartbeat);
  }
}

void Server::hear_of(const View& view) {
  if (!knows_view_ || view.number <= view_.number) return;
  view_ = view;
  followers_.clear();
  const bool is_leader = view.members.front() == node_.id();
  const bool is_backup = !is_leader && is_member(view, node_.id());
  node_.take_role(is_leader ? "leader" : is_backup ? "backup" : "outsider", view.number);
  if (is_leader) {
    store_.go_on(view.number);
    node_.note(Led{store_.standing(), store_.contents().fingerprint});
    begin_line();
  }
  changed_.notify_all();
}

// Proposes `next`, and blocks until it or a competing view is installed.
void Server::propose(const View& next) {
  while (view_.number < next.number) {
    const auto now = node_.call(options_.view_service, Propose{next}, options_.round_timeout);
    if (now) hear_of(*now);
  }
}

// Does not respond until this incarnation has learned the current view, since before that it has no
// view to leave.
std::optional<Standing> Server::on(const Stop& stop, sim::NodeId) {
  if (!knows_view_) return std::nullopt;
  if (view_.number <= stop.view) {
    view_ = {stop.view, {}};
    followers_.clear();
    changed_.notify_all();
  }
  return store_.standing();
}

}  // namespace ordeal::protocols::replication
