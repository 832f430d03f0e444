#pragma once
// Defines the configuration of a Viewstamped Replication group.

#include <vector>

#include "sim/node.hpp"

namespace ordeal::protocols::viewstamped {

/// The safety rules. Each broken variant sets one to false.
struct Rules {
  /// A replica that has left a view accepts no Prepare from it (section 4.2).
  bool old_view_is_rejected = true;
  /// The new primary prefers the log of the latest normal view to a longer one (section 4.2).
  bool latest_log_wins = true;
  /// A late StartView or NewState does not shorten the log of the same view.
  bool log_grows_within_view = true;
  /// A replica keeps its log until the new one arrives. Section 5.2 truncates it first.
  bool transfer_keeps_log = true;
  /// A replica that has lost its log takes no part until it has recovered it (section 4.3).
  bool restart_recovers_log = true;
  /// The view number is durable even if the log is not. Section 4.3 keeps it in memory.
  bool view_is_durable = true;
  /// With the log on disk, an operation is durable before it is acknowledged.
  bool prepare_is_synced = true;
  /// A restarted primary gives up its view, because it may have sent operations that it has lost.
  bool restart_ends_view = true;
  /// The primary confirms its view with a quorum before a read.
  bool read_needs_quorum = true;
};

struct Options {
  std::vector<sim::NodeId> servers;  ///< In the order in which they become the primary.
  bool is_log_in_memory = false;
  /// A backup asks for the next view after this long without a message from the primary, and a
  /// primary gives up its view after this long without a quorum.
  sim::Distribution view_timeout =
      sim::Distribution::uniform(std::chrono::milliseconds(150), std::chrono::milliseconds(300));
  sim::Duration heartbeat = std::chrono::milliseconds(50);
  sim::Duration rpc_timeout = std::chrono::milliseconds(50);
  std::uint64_t checkpoint_every = 1000;  ///< In operations.
  /// The names of the roles. A service uses Raft's, so that its scenarios suit every algorithm.
  struct RoleNames {
    const char *primary = "primary", *backup = "backup", *view_change = "view_change";
  } roles;
  Rules rules;

  std::size_t quorum() const { return servers.size() / 2 + 1; }
};

}  // namespace ordeal::protocols::viewstamped
