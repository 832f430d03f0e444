// Implements a server's handling of view changes. A server that learns of a later view stops
// participating in earlier views, so a deposed primary can no longer obtain its acknowledgments.
#include <algorithm>

#include "protocols/algorithms/primary_backup/events.hpp"
#include "protocols/algorithms/primary_backup/server.hpp"

namespace ordeal::protocols::primary_backup {

bool is_member(const View& view, sim::NodeId server) {
  return std::ranges::find(view.members, server) != view.members.end();
}

void Server::start() {
  node_.take_role("outsider", 0);
  node_.spawn("views", [this] { heartbeat_loop(); });
}

// Sends heartbeats to the view service and tracks the current view. A member that restarts first
// forces a new view, even if the restart went unnoticed. It cannot safely resume the old view
// because it has forgotten what it sent: as primary, it could assign one position to two commands.
// It has also forgotten which joining servers it proposed, whose acknowledgments are required.
//
// That takes a linearizable read. Suppose that the server was primary in view 5, and a deposed
// leader of the view service reports view 4. The server would take view 5 for the new one.
void Server::heartbeat_loop() {
  std::optional<View> first;
  while (!first) {
    first = options_.rules.restart_reads_latest_view ? view_service_.call(GetView{})
                                                     : view_service_.call(Alive{});
  }
  knows_view_ = true;
  if (is_member(*first, node_.id()) && options_.rules.new_incarnation_needs_view) {
    view_.number = first->number;
    propose({first->number + 1, first->members});
  } else {
    adopt_view(*first);
  }
  while (true) {
    if (const auto current = view_service_.call(Alive{})) adopt_view(*current);
    node_.sleep(options_.heartbeat);
  }
}

void Server::adopt_view(const View& view) {
  if (!knows_view_ || view.number <= view_.number) return;
  view_ = view;
  node_.emit(ViewAdopted{view});
  followers_.clear();
  const bool is_leader = view.members.front() == node_.id();
  const bool is_backup = !is_leader && is_member(view, node_.id());
  node_.take_role(is_leader ? "leader" : is_backup ? "backup" : "outsider", view.number);
  if (is_leader) {
    store_.begin_view(view.number);
    node_.emit(BecameLeader{store_.standing(), store_.snapshot().fingerprint});
    start_replication();
  }
  changed_.notify_all();
}

// Proposes `next`, and blocks until it or a competing view is installed.
void Server::propose(const View& next) {
  while (view_.number < next.number) {
    if (const auto current = view_service_.call(Propose{next})) adopt_view(*current);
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

}  // namespace ordeal::protocols::primary_backup
