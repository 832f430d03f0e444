#pragma once
// Checks the sharded store from outside: a key is written only by its current owner, transactions
// are atomic, and no transaction, move or range remains stuck after the faults are healed.

#include <map>
#include <optional>
#include <vector>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/sharded_store/events.hpp"
#include "protocols/systems/sharded_store/options.hpp"

namespace ordeal::protocols::sharded_store {

class StoreProperties final : public WorldProperties {
 public:
  /// REQUIRES: the nodes have not started yet.
  StoreProperties(sim::World& world, const Layout& layout);
  void before_healing() override;
  void check_liveness() override;

 private:
  /// Liveness bound: the time for elections, an inquiry and the rest of a move.
  static constexpr sim::Duration kCatchUpTimeout = std::chrono::seconds(3);

  std::optional<ShardIndex> first_to_apply(const sim::Node& component);
  void on_ended(const Ended& event, ShardIndex shard);
  void on_move_advanced(const MoveAdvanced& event, const sim::Node& component);
  void check_ranges(const ShardMap& map, bool is_overdue);

  const Layout layout_;
  RangeMap owners_;                  // changes when a target first applies Install
  std::vector<rsm::Index> applied_;  // per shard, the latest command that has emitted an event
  std::map<commit::TransactionId, bool> committed_;

  // The situation when the faults were healed
  std::optional<sim::Time> healed_at_;
  std::vector<std::pair<ShardIndex, commit::TransactionId>> in_doubt_;
  std::uint64_t moves_begun_ = 0;

  const std::size_t only_owner_writes_ = declare("only-owner-writes", PropertyKind::always);
  const std::size_t all_or_nothing_ = declare("all-or-nothing", PropertyKind::always);
  const std::size_t in_doubt_resolved_ = declare("in-doubt-resolved", PropertyKind::eventually);
  const std::size_t moves_complete_ = declare("moves-complete", PropertyKind::eventually);
  const std::size_t ranges_served_ = declare("every-range-is-served", PropertyKind::eventually);
  const std::size_t cross_shard_commit_ = declare("cross-shard-commit", PropertyKind::sometimes);
  const std::size_t range_moved_ = declare("range-moved", PropertyKind::sometimes);
  const std::size_t move_during_commit_ = declare("move-during-commit", PropertyKind::sometimes);
  const std::size_t client_redirected_ = declare("client-redirected", PropertyKind::sometimes);
};

}  // namespace ordeal::protocols::sharded_store
