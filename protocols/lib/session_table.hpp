#pragma once
// Decides which committed commands take effect. A retried command takes effect once (Ongaro 2014,
// section 6.3), and a command of a deposed leader has no effect after its successor's epoch has
// begun. The number of sessions is bounded: adding one may expire the least recently used one.

#include <cstdint>
#include <utility>
#include <vector>

#include "protocols/lib/service_messages.hpp"

namespace ordeal::protocols::rsm {

/// Only broken variants set these to false.
struct SessionRules {
  bool retry_applies_once = true;
  bool snapshot_holds_sessions = true;
  bool expired_session_is_refused = true;
};

/// A part of the replicated state: the same requests produce the same table on every server.
struct SessionTable {
  /// A session and its latest command.
  struct Session {
    std::uint64_t id = 0;
    std::uint64_t serial = 0;      ///< 0 before the first command.
    Index last_used = 0;           ///< The index of its registration or its latest request.
    std::size_t command_type = 0;  ///< For the owner, to serialize `reply`.
    sim::Payload reply = {};
  };
  enum class Action : std::uint8_t {
    execute,
    repeat_reply,
    reject,
    refuse_session,
    begin_epoch,
    add_session
  };

  /// Records the request committed at `index` and returns what to do with it.
  Action admit(Index index, const Request& request, const SessionRules& rules = {});
  /// Returns the session `id`, or null if it has expired or was never opened.
  Session* find(std::uint64_t id);
  /// Returns the id of the session that `command` opens at `index`.
  static std::uint64_t session_id(Index index, const AddSession& command);

  std::vector<Session> sessions;  ///< Sorted by id.
  Epoch epoch = 0;                ///< The latest epoch.
  std::uint64_t fingerprint = 0;  ///< A hash of all executed commands, in order.

 private:
  Session& open(std::uint64_t id);
  void expire_down_to(std::uint64_t count);
};

/// Emitted when a server recognizes a retried command and does not apply it again.
struct Deduplicated {
  std::uint64_t session = 0;
  std::uint64_t serial = 0;
};
BOOST_DESCRIBE_STRUCT(Deduplicated, (), (session, serial))

/// Emitted when a server refuses a command because it does not know the session. It is also the
/// result of applying that command.
struct SessionRefused {
  std::uint64_t session = 0;
};
BOOST_DESCRIBE_STRUCT(SessionRefused, (), (session))

}  // namespace ordeal::protocols::rsm
