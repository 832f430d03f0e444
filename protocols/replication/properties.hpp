#pragma once
// Checks the guarantees of primary-backup replication during a run.
//
// - `acknowledged-is-kept` (always): a new primary has every update that was acknowledged to a
//   client.
// - `one-history` (always): no two different commands are acknowledged at the same position.
// - `copies-are-exact` (always): a backup's history is exactly one that some primary had.
// - `everybody-gets-in-line` (eventually): all servers are in the view at some point after the
//   faults end.
// - `leader-replaced`, `server-rejoined`, `retry-recognised` (sometimes): record whether a run
//   reached these situations.

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <vector>

#include "protocols/api/watching.hpp"
#include "protocols/replication/facts.hpp"
#include "protocols/replication/server.hpp"

namespace ordeal::protocols::replication {

class ReplicationProperties final : public WatchingProperties {
 public:
  ReplicationProperties(sim::World& world, std::size_t servers);

  void before_healing() override;
  void finish() override;

 private:
  /// One update as a primary applied it, linked to its predecessor.
  struct Link {
    std::uint64_t position = 0;
    std::uint64_t before = 0;  ///< fingerprint at the previous position
  };

  void on_viewed(const Viewed& fact);
  void on_led(const Led& fact, const sim::Node& node);
  void on_answered(const Answered& fact, const sim::Node& node);
  void on_followed(const Followed& fact, const sim::Node& node);

  static constexpr sim::Duration kCatchUp = std::chrono::seconds(2);

  const std::size_t servers_;
  std::size_t one_history_;
  std::size_t acknowledged_is_kept_;
  std::size_t copies_are_exact_;
  std::size_t all_join_view_;
  std::size_t leader_replaced_;
  std::size_t server_rejoined_;
  std::size_t retry_recognised_;

  boost::unordered_flat_map<std::uint64_t, Link> written_;  // by fingerprint; never iterated
  std::vector<std::uint64_t>
      // Acknowledged fingerprints by position, or 0 where none was acknowledged. Ends at the
      // highest acknowledged position.
      acknowledged_;
  std::uint64_t acknowledged_in_ = 0;  // latest view with an acknowledgment
  std::size_t members_ = 0;
  bool was_healthy_ = true;  // all servers were in the view at some point after the faults
  sim::Time healed_at_{};
};

}  // namespace ordeal::protocols::replication
