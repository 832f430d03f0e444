#include "protocols/lib/session_table.hpp"

#include <algorithm>

namespace ordeal::protocols::rsm {

SessionTable::Action SessionTable::admit(Index index, const Request& request, bool deduplicates) {
  if (request.body.holds<BeginEpoch>()) {
    epoch = index;
    return Action::begin_epoch;
  }
  if (request.epoch != 0 && request.epoch != epoch) return Action::reject;
  if (request.id.session != 0) {
    // A smaller serial number is a delayed copy of a command that the client has abandoned. It must
    // not take effect after later commands, and its reply is never read.
    Session& known = session(request.id.session);
    // The upper half is the client's process. An older process may still be waiting for its reply.
    if (deduplicates && request.id.serial >> 32 < known.serial >> 32) return Action::reject;
    if (deduplicates && request.id.serial <= known.serial) return Action::repeat_reply;
    known.serial = request.id.serial;
  }
  fingerprint = sim::fold(fingerprint, request.body.content_hash());
  return Action::execute;
}

SessionTable::Session& SessionTable::session(std::uint64_t id) {
  const auto found = std::ranges::lower_bound(sessions, id, {}, &Session::id);
  return found != sessions.end() && found->id == id ? *found : *sessions.insert(found, {.id = id});
}

}  // namespace ordeal::protocols::rsm
