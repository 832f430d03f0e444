#pragma once
// Checks the guarantees of deterministic execution from a global view of the cluster.
//
// - `same-log-everywhere` (always): all clients and schedulers see the same transaction at a
//   position, so none is lost or reordered when the leading sequencer fails.
// - `one-position-per-transaction` (always): no transaction is sequenced twice.
// - `all-or-nothing` (always): all participants reach the same decision.
// - `writes-in-log-order` (always): a scheduler applies the writes to a key in log order.
// - `execution-is-deterministic` (always): a transaction reads and writes the same values on every
//   replica of a partition, and in every replay.
// - `schedulers-catch-up` (eventually): every scheduler executes the whole log.
// - The `sometimes` properties record whether a run reached the situations that they name.

#include <map>
#include <string>
#include <utility>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/calvin/events.hpp"
#include "protocols/systems/calvin/partitions.hpp"

namespace ordeal::protocols::calvin {

class CalvinProperties final : public WorldProperties {
 public:
  /// Observes the nodes of `world`.
  /// REQUIRES: the nodes have not started yet.
  CalvinProperties(sim::World& world, const Options& options);
  void before_healing() override;
  sim::Duration extend_run() override;
  void check_liveness() override;

 private:
  /// Liveness bound: after faults are healed, the schedulers may go this long without executing a
  /// transaction of their backlog.
  static constexpr sim::Duration kCatchUpTimeout = std::chrono::seconds(2);

  using Id = std::pair<std::uint64_t, std::uint64_t>;  // session and serial
  /// The first observation of a value, and the node that made it.
  template <class T>
  struct First {
    T value;
    sim::NodeId node;
  };
  /// The progress of a scheduler's current incarnation.
  struct Progress {
    Index finished = 0;                    // the highest position
    std::map<std::string, Index> written;  // the last position that wrote each key
  };

  void check_position(Index index, const rsm::RequestId& id, const sim::Node& node);
  void check_result(const Finished& event, const sim::Node& node);
  void check_order(const Finished& event, const sim::Node& node);
  Index finished_at(sim::NodeId scheduler) const;

  const std::vector<sim::NodeId> schedulers_;
  const Partitions partitions_;
  std::map<Index, First<Id>> log_;
  std::map<Id, Index> positions_;
  std::map<Index, First<Decision>> decisions_;
  std::map<std::pair<Index, Partition>, First<std::uint64_t>> result_hashes_;
  std::map<sim::NodeId, Progress> progress_;
  Index backlog_end_ = 0;  // the end of the log when the faults were healed
  sim::Time healed_at_{};
  sim::Time backlog_advanced_at_{};

  const std::size_t same_log_ = declare("same-log-everywhere", PropertyKind::always);
  const std::size_t one_position_ = declare("one-position-per-transaction", PropertyKind::always);
  const std::size_t all_or_nothing_ = declare("all-or-nothing", PropertyKind::always);
  const std::size_t writes_in_order_ = declare("writes-in-log-order", PropertyKind::always);
  const std::size_t deterministic_ = declare("execution-is-deterministic", PropertyKind::always);
  const std::size_t catch_up_ = declare("schedulers-catch-up", PropertyKind::eventually);
  const std::size_t out_of_order_ = declare("finished-out-of-order", PropertyKind::sometimes);
  const std::size_t aborted_by_all_ = declare("aborted-by-all", PropertyKind::sometimes);
  const std::size_t stale_ = declare("reconnaissance-was-stale", PropertyKind::sometimes);
  const std::size_t replayed_ = declare("log-was-replayed", PropertyKind::sometimes);
  const std::size_t restored_ = declare("checkpoint-was-restored", PropertyKind::sometimes);
  const std::size_t batched_ = declare("epoch-was-shared", PropertyKind::sometimes);
  const std::size_t inherited_ = declare("retry-crossed-failover", PropertyKind::sometimes);
};

}  // namespace ordeal::protocols::calvin
