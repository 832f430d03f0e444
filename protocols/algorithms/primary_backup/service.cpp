// Processes client requests. The primary applies each command at the next position in the update
// order, and responds once enough backups have acknowledged it.
#include "protocols/algorithms/primary_backup/events.hpp"
#include "protocols/algorithms/primary_backup/server.hpp"

namespace ordeal::protocols::primary_backup {

bool Server::leads() const { return serves(view_.number) && view_.members.front() == node_.id(); }

// A rejection redirects the client to the tail if that serves the request, and else to the primary.
sim::Payload Server::on(const rsm::Request& request, sim::NodeId) {
  // Sessions never expire here, so the client's unique number can name one without any state.
  if (request.body.holds<rsm::RegisterClient>()) {
    const rsm::Registered registered{request.body.get<rsm::RegisterClient>().process + 1};
    return sim::Payload::of(
        rsm::Response{rsm::Status::ok, view_.number, {}, sim::Payload::of(registered)},
        rsm::envelope_type<rsm::Response, rsm::Registered>);
  }
  const bool is_read = request.body.holds<key_value::Read>();
  const Command command =
      is_read ? Command{request.id, {Function::read, request.body.get<key_value::Read>().key}}
              : Command{request.id, request.body.get<key_value::Command>()};
  const bool is_local = is_read && options_.reads != Reads::in_order;
  const rsm::Result<ClientReply> result = is_local ? read(command.operation.key) : order(command);
  rsm::Response response{result.status, view_.number, {}, {}};
  if (result) response.body = sim::Payload::of(*result);
  if (!view_.members.empty())
    response.leader = is_local && !result ? view_.members.back() : view_.members.front();
  return sim::Payload::of(response, rsm::envelope_type<rsm::Response, ClientReply>);
}

// Blocks until enough backups have acknowledged `command`. Returns `unknown` if the view ends
// first.
rsm::Result<ClientReply> Server::order(const Command& command) {
  const std::uint64_t view = view_.number;
  if (!leads()) return rsm::Status::not_leader;
  const rsm::RequestId& id = command.id;
  const Session* latest = id.session != 0 ? store_.latest(id.session) : nullptr;
  if (latest != nullptr && latest->serial >= id.serial && options_.rules.retry_applies_once) {
    node_.emit(RetryDetected{id.session, id.serial});
    if (latest->serial > id.serial) return rsm::Status::unknown;  // stale duplicate
  } else {
    const std::uint64_t before = store_.snapshot().fingerprint;
    store_.apply({command});
    node_.emit(CommandApplied{store_.position(), before, store_.snapshot().fingerprint});
    changed_.notify_all();
  }
  const Session session = *store_.latest(id.session);
  store_.sync();
  node_.reached("awaiting_acks");
  changed_.wait([&] { return !serves(view) || acknowledged_position() >= session.position; });
  if (!serves(view)) return rsm::Status::unknown;
  node_.emit(ClientAcknowledged{view, session.position, session.fingerprint});
  return session.reply;
}

// Serves a read from local state. The tail of a chain has only updates that every member has. Any
// other server may return an update that is later lost, or miss one that was acknowledged.
rsm::Result<ClientReply> Server::read(const std::string& key) const {
  const bool is_tail = serves(view_.number) && view_.members.back() == node_.id();
  if (options_.reads == Reads::tail && !is_tail) return rsm::Status::not_leader;
  return ClientReply{store_.read(key)};
}

}  // namespace ordeal::protocols::primary_backup
