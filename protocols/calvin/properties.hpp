#pragma once
// Checks the guarantees of deterministic execution from a global view of the cluster: all nodes
// follow the same log, a transaction has the same outcome on every node, and the writes to each key
// are applied in log order.

#include <map>
#include <string>
#include <utility>

#include "protocols/api/watching.hpp"
#include "protocols/calvin/facts.hpp"
#include "protocols/calvin/options.hpp"

namespace ordeal::protocols::calvin {

class CalvinProperties final : public WatchingProperties {
 public:
  /// Observes the nodes of `world`.
  /// REQUIRES: the nodes have not started yet.
  CalvinProperties(sim::World& world, const Options& options);
  void before_healing() override;
  void finish() override;

 private:
  /// Liveness bound: this long after faults are healed, every scheduler must have executed all
  /// entries that were durable at the time of healing.
  static constexpr sim::Duration kCatchUp = std::chrono::seconds(1);

  void on_finished(const Finished& fact, const sim::Node& node);

  /// The transaction at a log position and its outcome, as reported by the first scheduler to
  /// finish it.
  struct Done {
    std::uint64_t session = 0;
    std::uint64_t serial = 0;
    bool is_committed = false;
  };

  const Options options_;
  std::map<Index, Done> done_;
  std::map<std::pair<std::uint64_t, std::uint64_t>, Index> places_;    // by (session, serial)
  std::map<std::pair<sim::NodeId, std::string>, Index> last_changes_;  // by (node, key)
  std::map<sim::NodeId, Index> last_finished_;
  sim::Time healed_at_{};
  Index durable_when_healed_ = 0;

  const std::size_t one_order_;
  const std::size_t one_place_;
  const std::size_t all_or_nothing_;
  const std::size_t changes_follow_the_log_;
  const std::size_t all_catch_up_;
  const std::size_t overtaken_;
  const std::size_t aborted_by_all_;
  const std::size_t log_was_replayed_;
};

}  // namespace ordeal::protocols::calvin
