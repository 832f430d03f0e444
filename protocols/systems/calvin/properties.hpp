#pragma once
// Checks the guarantees of deterministic execution from a global view of the cluster: all nodes
// follow the same log, a transaction has the same outcome on every node, and the writes to each key
// are applied in log order.

#include <map>
#include <string>
#include <utility>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/calvin/events.hpp"
#include "protocols/systems/calvin/options.hpp"

namespace ordeal::protocols::calvin {

class CalvinProperties final : public WorldProperties {
 public:
  /// Observes the nodes of `world`.
  /// REQUIRES: the nodes have not started yet.
  CalvinProperties(sim::World& world, const Options& options);
  void before_healing() override;
  void finish() override;

 private:
  /// Liveness bound: this long after faults are healed, every scheduler must have executed all
  /// entries that were durable at the time of healing.
  static constexpr sim::Duration kCatchUpTimeout = std::chrono::seconds(1);

  void on_finished(const Finished& event, const sim::Node& node);

  /// The transaction at a log position and its outcome, as reported by the first scheduler to
  /// finish it.
  struct ObservedOutcome {
    std::uint64_t session = 0;
    std::uint64_t serial = 0;
    bool is_committed = false;
  };

  const Options options_;
  std::map<Index, ObservedOutcome> outcomes_;
  std::map<std::pair<std::uint64_t, std::uint64_t>, Index> positions_;  // by (session, serial)
  std::map<std::pair<sim::NodeId, std::string>, Index> last_changes_;   // by (node, key)
  std::map<sim::NodeId, Index> last_finished_;
  sim::Time healed_at_{};
  Index durable_when_healed_ = 0;

  const std::size_t same_log_everywhere_;
  const std::size_t one_position_per_transaction_;
  const std::size_t all_or_nothing_;
  const std::size_t writes_in_log_order_;
  const std::size_t schedulers_catch_up_;
  const std::size_t finished_out_of_order_;
  const std::size_t aborted_by_all_;
  const std::size_t log_was_replayed_;
};

}  // namespace ordeal::protocols::calvin
