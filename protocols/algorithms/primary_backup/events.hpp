#pragma once
// Defines the trace events that servers and the view service emit for property checks and reports.
// A fingerprint is an order-dependent hash of all updates up to a position.

#include "protocols/algorithms/primary_backup/messages.hpp"

namespace ordeal::protocols::primary_backup {

/// A replica of the view service has applied a new view. It may do so again after a restart.
struct ViewInstalled {
  View view;
};
BOOST_DESCRIBE_STRUCT(ViewInstalled, (), (view))

/// A server has learned of a later view.
struct ViewAdopted {
  View view;
};
BOOST_DESCRIBE_STRUCT(ViewAdopted, (), (view))

/// A server has become the primary, starting from this state.
struct BecameLeader {
  Standing standing;
  std::uint64_t fingerprint = 0;
};
BOOST_DESCRIBE_STRUCT(BecameLeader, (), (standing, fingerprint))

/// The primary has applied a command at the next position in the update order.
struct CommandApplied {
  std::uint64_t position = 0;
  std::uint64_t before = 0;  ///< fingerprint at the previous position
  std::uint64_t after = 0;
};
BOOST_DESCRIBE_STRUCT(CommandApplied, (), (position, before, after))

/// A backup is about to acknowledge all updates up to `position`.
struct BackupUpdated {
  std::uint64_t position = 0;
  std::uint64_t fingerprint = 0;
};
BOOST_DESCRIBE_STRUCT(BackupUpdated, (), (position, fingerprint))

/// The primary is about to send a client the result of the command at `position`.
struct ClientAcknowledged {
  std::uint64_t view = 0;
  std::uint64_t position = 0;
  std::uint64_t fingerprint = 0;
};
BOOST_DESCRIBE_STRUCT(ClientAcknowledged, (), (view, position, fingerprint))

/// The primary has detected a retry of a command that was already applied.
struct RetryDetected {
  std::uint64_t session = 0;
  std::uint64_t serial = 0;
};
BOOST_DESCRIBE_STRUCT(RetryDetected, (), (session, serial))

}  // namespace ordeal::protocols::primary_backup
