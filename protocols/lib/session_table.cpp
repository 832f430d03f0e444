#include "protocols/lib/session_table.hpp"

#include <algorithm>

namespace ordeal::protocols::rsm {

SessionTable::Action SessionTable::admit(Index index, const Request& request,
                                         const SessionRules& rules) {
  if (request.body.holds<BeginEpoch>()) {
    epoch = index;
    return Action::begin_epoch;
  }
  if (request.body.holds<AddSession>()) {
    const auto& command = request.body.get<AddSession>();
    expire_down_to(std::max<std::uint64_t>(command.sessions_max, 1) - 1);
    open(session_id(index, command)).last_used = index;
    return Action::add_session;
  }
  if (request.epoch != 0 && request.epoch != epoch) return Action::reject;
  if (const std::uint64_t id = request.id.session; id != 0) {
    // Pitfall: an expired session must not be opened again. The command may be a retry of one that
    // was executed before the session expired.
    const bool may_open = id <= kPreassignedSessions || !rules.expired_session_is_refused;
    Session* session = may_open ? &open(id) : find(id);
    if (session == nullptr) return Action::refuse_session;
    session->last_used = index;
    // A smaller serial number is a delayed copy of a command that the client has abandoned. It must
    // not take effect after later commands, and its reply is never read.
    if (rules.retry_applies_once && request.id.serial <= session->serial)
      return Action::repeat_reply;
    session->serial = request.id.serial;
  }
  fingerprint = sim::fold(fingerprint, request.body.content_hash());
  return Action::execute;
}

SessionTable::Session* SessionTable::find(std::uint64_t id) {
  const auto found = std::ranges::lower_bound(sessions, id, {}, &Session::id);
  return found != sessions.end() && found->id == id ? &*found : nullptr;
}

// The index makes the id unique in this log. The upper bits of a real client's process number are
// random, so a client that outlives its cluster does not use another client's session in a new one.
std::uint64_t SessionTable::session_id(Index index, const AddSession& command) {
  constexpr int kIndexBits = 40;
  return (command.process >> kIndexBits << kIndexBits) + kPreassignedSessions + index;
}

// Returns the session `id`, which is added if it is new.
SessionTable::Session& SessionTable::open(std::uint64_t id) {
  const auto found = std::ranges::lower_bound(sessions, id, {}, &Session::id);
  return found != sessions.end() && found->id == id ? *found : *sessions.insert(found, {.id = id});
}

// Removes the least recently used of the registered sessions until at most `count` are left.
void SessionTable::expire_down_to(std::uint64_t count) {
  while (true) {
    const auto first = std::ranges::upper_bound(sessions, kPreassignedSessions, {}, &Session::id);
    if (static_cast<std::uint64_t>(sessions.end() - first) <= count) return;
    sessions.erase(std::ranges::min_element(first, sessions.end(), {}, &Session::last_used));
  }
}

}  // namespace ordeal::protocols::rsm
