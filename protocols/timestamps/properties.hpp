#pragma once
// Checks Spanner's guarantees against the true order of events in the simulation: external
// consistency, atomic commit, stable snapshot reads, and that no transaction stays in doubt.

#include <map>
#include <set>
#include <string>
#include <utility>

#include "protocols/api/watching.hpp"
#include "protocols/timestamps/facts.hpp"
#include "protocols/timestamps/options.hpp"

namespace ordeal::protocols::timestamps {

class TimestampProperties final : public WatchingProperties {
 public:
  /// Observes the nodes of `world`.
  /// REQUIRES: the nodes have not started yet.
  TimestampProperties(sim::World& world, const Options& options);
  void before_healing() override { healed_at_ = world_.now(); }
  void finish() override;

 private:
  /// Liveness bound: no participant may be in doubt this long after faults are healed.
  static constexpr sim::Duration kCatchUp = std::chrono::seconds(1);

  void on_decided(const Decided& fact);
  void on_concluded(const Concluded& fact, const sim::Node& node);

  const Options options_;
  std::map<TransactionId, Stamp>
      // The highest commit timestamp already announced when each transaction started two-phase
      // commit.
      told_before_;
  Stamp told_ = 0;
  std::map<TransactionId, Fate> fates_;
  std::map<std::string, Stamp> read_below_;
  std::set<std::pair<sim::NodeId, TransactionId>> concluded_;  // commits applied per node
  sim::Time healed_at_{};

  const std::size_t stamps_follow_the_time_;
  const std::size_t all_or_nothing_;
  const std::size_t reads_bind_;
  const std::size_t none_stays_in_doubt_;
  const std::size_t committed_over_many_;
  const std::size_t learned_by_asking_;
};

}  // namespace ordeal::protocols::timestamps
