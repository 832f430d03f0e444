#pragma once
// Checks Zab's safety properties (Zab paper, section 3) from a global view of the cluster: each
// epoch has at most one leader, a leader has all transactions delivered in earlier epochs, all
// servers deliver in the same total order, and promises survive crashes. Also checks the lock and
// barrier recipes, and that all servers eventually catch up.

#include <cstdint>
#include <map>
#include <vector>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/zookeeper/events.hpp"
#include "protocols/systems/zookeeper/server.hpp"

namespace ordeal::protocols::zookeeper {

class ZabProperties final : public WorldProperties {
 public:
  /// Observes the servers of `world`.
  /// REQUIRES: the servers have not started yet.
  explicit ZabProperties(sim::World& world);
  void before_healing() override;
  void check_liveness() override;
  void finish() override;

 private:
  /// Liveness bound: every server must catch up within this time after faults are healed.
  static constexpr sim::Duration kCatchUpTimeout = std::chrono::seconds(2);

  /// The highest epoch that a server has promised and the latest history that it has reported.
  struct ReportedState {
    Epoch promised = 0;
    HistorySummary reported;
  };

  /// A delivered transaction's epoch, and the hash of the history up to that transaction.
  struct Delivery {
    Epoch epoch = 0;
    std::uint64_t fingerprint = 0;
  };

  void on_promised(const Promised& event, const sim::Node& node);
  void on_history_reported(const HistoryReported& event, const sim::Node& node);
  void on_became_leader(const BecameLeader& event, const sim::Node& node);
  void on_delivered(const Delivered& event, const sim::Node& node);
  void on_lock_acquired(const LockAcquired& event, const sim::Node& client);
  void on_barrier(const BarrierChecked& event, const sim::Node& client);

  const std::size_t one_leader_per_epoch_ = declare("one-leader-per-epoch", PropertyKind::always);
  const std::size_t promises_are_kept_ = declare("promises-are-kept", PropertyKind::always);
  const std::size_t acknowledged_writes_survive_ =
      declare("acknowledged-writes-survive", PropertyKind::always);
  const std::size_t leader_completeness_ = declare("leader-completeness", PropertyKind::always);
  const std::size_t same_order_ = declare("total-order", PropertyKind::always);
  const std::size_t exclusive_write_lock_ = declare("exclusive-write-lock", PropertyKind::always);
  const std::size_t barrier_opens_for_all_ = declare("barrier-opens-for-all", PropertyKind::always);
  const std::size_t all_servers_deliver_ = declare("all-servers-deliver", PropertyKind::eventually);
  const std::size_t trees_agree_ = declare("trees-agree", PropertyKind::eventually);
  const std::size_t leader_changed_ = declare("leader-changed", PropertyKind::sometimes);
  const std::size_t history_truncated_ = declare("history-truncated", PropertyKind::sometimes);
  const std::size_t client_was_ahead_ = declare("client-was-ahead", PropertyKind::sometimes);
  const std::size_t session_expired_ = declare("session-expired", PropertyKind::sometimes);

  std::map<Epoch, sim::NodeId> leaders_;
  std::map<sim::NodeId, ReportedState> reported_;
  // The global delivery order, set by the first server to deliver each position. [0] is a sentinel.
  std::vector<Delivery> order_{Delivery{}};
  Tree tree_;                                          // result of applying all of `order_`
  std::map<std::string, std::int64_t> peak_children_;  // peak number of children per znode
  std::map<std::string, Zxid> opened_;                 // zxid at which each barrier opened
  sim::Time healed_at_;
  std::uint64_t delivered_when_healed_ = 0;
};

}  // namespace ordeal::protocols::zookeeper
