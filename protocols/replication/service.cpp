// Processes client requests. The primary applies each command at the next position in the update
// order, and responds once enough backups have acknowledged it.
#include "protocols/replication/facts.hpp"
#include "protocols/replication/server.hpp"

namespace ordeal::protocols::replication {

namespace {

// Returns the tail of `view` if `is_tail`, and otherwise its primary. Empty if the view has no
// members.
std::optional<sim::NodeId> end_of(const View& view, bool is_tail) {
  if (view.members.empty()) return std::nullopt;
  return is_tail ? view.members.back() : view.members.front();
}

}  // namespace

bool Server::leads() const { return serves(view_.number) && view_.members.front() == node_.id(); }

ClientReply Server::on(const Command& command, sim::NodeId) {
  if (command.function == Function::read && options_.reads != Reads::in_order) {
    return read(command.key);
  }
  const std::uint64_t view = view_.number;
  if (!leads()) return {Status::elsewhere, {}, view, end_of(view_, false)};
  const Session* latest = store_.latest(command.session);
  if (latest != nullptr && latest->serial >= command.serial && options_.rules.retry_applies_once) {
    node_.note(Recognised{command.session, command.serial});
    // stale duplicate
    if (latest->serial > command.serial) return {Status::view_ended, {}, view, {}};
  } else {
    const std::uint64_t before = store_.contents().fingerprint;
    store_.apply({command});
    node_.note(Wrote{store_.position(), before, store_.contents().fingerprint});
    changed_.notify_all();
  }
  const Session session = *store_.latest(command.session);
  store_.sync();
  node_.reached("waits");
  changed_.wait([&] { return !serves(view) || held_through() >= session.position; });
  if (!serves(view)) return {Status::view_ended, {}, view, {}};
  node_.note(Answered{view, session.position, session.fingerprint});
  return {session.status, session.value, view, node_.id()};
}

// Serves a read from local state. The tail of a chain has only updates that every member has. Any
// other server may return an update that is later lost, or miss one that was acknowledged.
ClientReply Server::read(const std::string& key) const {
  const bool is_tail = serves(view_.number) && view_.members.back() == node_.id();
  if (options_.reads == Reads::tail && !is_tail) {
    return {Status::elsewhere, {}, view_.number, end_of(view_, true)};
  }
  return {Status::ok, store_.read(key), view_.number, node_.id()};
}

}  // namespace ordeal::protocols::replication
