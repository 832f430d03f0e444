#pragma once
// Checks the guarantees of primary-backup replication during a run.
//
// - `acknowledged-writes-survive` (always): a new primary has every update that was acknowledged to
//   a client.
// - `one-command-per-position` (always): no two different commands are acknowledged at the same
//   position.
// - `backups-match-primary` (always): a backup's history is exactly one that some primary had.
// - `one-view-per-number` (always): no two different views have the same number.
// - `all-servers-rejoin` (eventually): all servers are in the view at some point after the
//   faults end.
// - `leader-replaced`, `server-rejoined`, `retry-detected` (sometimes): record whether a run
//   reached these situations.

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <map>
#include <vector>

#include "protocols/algorithms/primary_backup/events.hpp"
#include "protocols/algorithms/primary_backup/server.hpp"
#include "protocols/api/world_properties.hpp"

namespace ordeal::protocols::primary_backup {

class PrimaryBackupProperties final : public WorldProperties {
 public:
  PrimaryBackupProperties(sim::World& world, const std::vector<sim::NodeId>& servers);

  void before_healing() override;
  void check_liveness() override;

 private:
  /// One update as a primary applied it, linked to its predecessor.
  struct Link {
    std::uint64_t position = 0;
    std::uint64_t before = 0;  ///< fingerprint at the previous position
  };

  void on_view_installed(const View& view);
  void check_view(const View& view, const sim::Node& node);
  void on_became_leader(const BecameLeader& event, const sim::Node& node);
  void on_client_acknowledged(const ClientAcknowledged& event, const sim::Node& node);
  void on_backup_updated(const BackupUpdated& event, const sim::Node& node);

  static constexpr sim::Duration kCatchUpTimeout = std::chrono::seconds(2);

  const std::size_t servers_;
  const std::size_t one_command_per_position_ =
      declare("one-command-per-position", PropertyKind::always);
  const std::size_t acknowledged_writes_survive_ =
      declare("acknowledged-writes-survive", PropertyKind::always);
  const std::size_t backups_match_primary_ = declare("backups-match-primary", PropertyKind::always);
  const std::size_t one_view_per_number_ = declare("one-view-per-number", PropertyKind::always);
  const std::size_t all_servers_rejoin_ = declare("all-servers-rejoin", PropertyKind::eventually);
  const std::size_t leader_replaced_ = declare("leader-replaced", PropertyKind::sometimes);
  const std::size_t server_rejoined_ = declare("server-rejoined", PropertyKind::sometimes);
  const std::size_t retry_detected_ = declare("retry-detected", PropertyKind::sometimes);

  boost::unordered_flat_map<std::uint64_t, Link> written_;  // by fingerprint; never iterated
  // Acknowledged fingerprints by position, or 0 where none was acknowledged. Ends at the highest
  // acknowledged position.
  std::vector<std::uint64_t> acknowledged_;
  std::uint64_t acknowledged_in_ = 0;                        // latest view with an acknowledgment
  std::map<std::uint64_t, std::vector<sim::NodeId>> views_;  // the members, by view number
  View installed_;                                           // the latest view
  bool was_healthy_ = true;  // all servers were in the view at some point after the faults
  sim::Time healed_at_{};
};

}  // namespace ordeal::protocols::primary_backup
