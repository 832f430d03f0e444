#pragma once
// Defines the trace events that servers and the view service emit for property checks and reports.
// A fingerprint is an order-dependent hash of all updates up to a position.

#include "protocols/replication/messages.hpp"

namespace ordeal::protocols::replication {

/// The view service has installed a new view.
struct Viewed {
  View view;
  std::uint64_t heard = 0;  ///< backups that responded during failover; 0 if not a failover
};
BOOST_DESCRIBE_STRUCT(Viewed, (), (view, heard))

/// A server has become the primary, starting from this state.
struct Led {
  Standing standing;
  std::uint64_t fingerprint = 0;
};
BOOST_DESCRIBE_STRUCT(Led, (), (standing, fingerprint))

/// The primary has applied a command at the next position in the update order.
struct Wrote {
  std::uint64_t position = 0;
  std::uint64_t before = 0;  ///< fingerprint at the previous position
  std::uint64_t after = 0;
};
BOOST_DESCRIBE_STRUCT(Wrote, (), (position, before, after))

/// A backup is about to acknowledge all updates up to `position`.
struct Followed {
  std::uint64_t position = 0;
  std::uint64_t fingerprint = 0;
};
BOOST_DESCRIBE_STRUCT(Followed, (), (position, fingerprint))

/// The primary is about to send a client the result of the command at `position`.
struct Answered {
  std::uint64_t view = 0;
  std::uint64_t position = 0;
  std::uint64_t fingerprint = 0;
};
BOOST_DESCRIBE_STRUCT(Answered, (), (view, position, fingerprint))

/// The primary has detected a retry of a command that was already applied.
struct Recognised {
  std::uint64_t session = 0;
  std::uint64_t serial = 0;
};
BOOST_DESCRIBE_STRUCT(Recognised, (), (session, serial))

}  // namespace ordeal::protocols::replication
