#pragma once
// Decides which committed commands take effect. A retried command takes effect once (Ongaro and
// Ousterhout 2014, section 8), and a command of a deposed leader has no effect after its
// successor's epoch has begun. Sessions never expire.

#include <cstdint>
#include <utility>
#include <vector>

#include "protocols/lib/service_messages.hpp"

namespace ordeal::protocols::rsm {

/// A part of the replicated state: the same requests produce the same table on every server.
struct SessionTable {
  /// A session's latest command.
  struct Session {
    std::uint64_t id = 0;
    std::uint64_t serial = 0;
    std::size_t command_type = 0;  ///< For the owner, to serialize `reply`.
    sim::Payload reply = {};
  };
  enum class Action : std::uint8_t { execute, repeat_reply, reject, begin_epoch };

  /// Records the request committed at `index` and returns what to do with it. If `deduplicates` is
  /// false, a retry is executed again.
  Action admit(Index index, const Request& request, bool deduplicates = true);
  /// Returns the session `id`, which is added if it is new.
  Session& session(std::uint64_t id);

  std::vector<Session> sessions;  ///< Sorted by id.
  Epoch epoch = 0;                ///< The latest epoch.
  std::uint64_t fingerprint = 0;  ///< A hash of all executed commands, in order.
};

/// Emitted when a server recognizes a retried command and does not apply it again.
struct Deduplicated {
  std::uint64_t session = 0;
  std::uint64_t serial = 0;
};
BOOST_DESCRIBE_STRUCT(Deduplicated, (), (session, serial))

}  // namespace ordeal::protocols::rsm
