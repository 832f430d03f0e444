#pragma once
// Checks Spanner's guarantees against the true order of events in the simulation: external
// consistency, atomic commit, stable snapshot reads, and that no transaction stays in doubt.

#include <map>
#include <set>
#include <string>
#include <utility>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/spanner/events.hpp"
#include "protocols/systems/spanner/options.hpp"

namespace ordeal::protocols::spanner {

class SpannerProperties final : public WorldProperties {
 public:
  /// Observes the nodes of `world`.
  /// REQUIRES: the nodes have not started yet.
  SpannerProperties(sim::World& world, const Options& options);
  void before_healing() override { healed_at_ = world_.now(); }
  void finish() override;

 private:
  /// Liveness bound: no participant may be in doubt this long after faults are healed.
  static constexpr sim::Duration kCatchUpTimeout = std::chrono::seconds(1);

  void on_decided(const Decided& event);
  void on_outcome_applied(const OutcomeApplied& event, const sim::Node& node);

  const Options options_;
  // The highest commit timestamp already announced when each transaction started two-phase commit.
  std::map<TransactionId, Timestamp> announced_at_start_;
  Timestamp max_announced_ = 0;
  std::map<TransactionId, Status> statuses_;
  std::map<std::string, Timestamp> max_read_timestamp_;
  std::set<std::pair<sim::NodeId, TransactionId>> applied_;  // commits applied per node
  sim::Time healed_at_{};

  const std::size_t external_consistency_;
  const std::size_t all_or_nothing_;
  const std::size_t snapshot_reads_are_stable_;
  const std::size_t in_doubt_resolved_;
  const std::size_t multi_node_commit_;
  const std::size_t learned_by_inquiry_;
};

}  // namespace ordeal::protocols::spanner
