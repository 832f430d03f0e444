// Processes client requests. The primary applies each command at the next position in the update
// order, and responds once enough backups have acknowledged it.
#include "protocols/primary_backup/events.hpp"
#include "protocols/primary_backup/server.hpp"

namespace ordeal::protocols::primary_backup {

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
  if (!leads()) return {Status::redirect, {}, view, end_of(view_, false)};
  const Session* latest = store_.latest(command.session);
  if (latest != nullptr && latest->serial >= command.serial && options_.rules.retry_applies_once) {
    node_.emit(RetryDetected{command.session, command.serial});
    // stale duplicate
    if (latest->serial > command.serial) return {Status::view_ended, {}, view, {}};
  } else {
    const std::uint64_t before = store_.snapshot().fingerprint;
    store_.apply({command});
    node_.emit(CommandApplied{store_.position(), before, store_.snapshot().fingerprint});
    changed_.notify_all();
  }
  const Session session = *store_.latest(command.session);
  store_.sync();
  node_.reached("awaiting_acks");
  changed_.wait([&] { return !serves(view) || acknowledged_position() >= session.position; });
  if (!serves(view)) return {Status::view_ended, {}, view, {}};
  node_.emit(ClientAcknowledged{view, session.position, session.fingerprint});
  return {session.status, session.value, view, node_.id()};
}

// Serves a read from local state. The tail of a chain has only updates that every member has. Any
// other server may return an update that is later lost, or miss one that was acknowledged.
ClientReply Server::read(const std::string& key) const {
  const bool is_tail = serves(view_.number) && view_.members.back() == node_.id();
  if (options_.reads == Reads::tail && !is_tail) {
    return {Status::redirect, {}, view_.number, end_of(view_, true)};
  }
  return {Status::ok, store_.read(key), view_.number, node_.id()};
}

}  // namespace ordeal::protocols::primary_backup
