#pragma once
// Checks Zab's safety properties (Zab paper, section 3) from a global view of the cluster: each
// epoch has at most one leader, a leader has all transactions delivered in earlier epochs, all
// servers deliver in the same total order, and promises survive crashes. Also checks the lock and
// barrier recipes, and that all servers eventually catch up.

#include <cstdint>
#include <map>
#include <vector>

#include "protocols/api/watching.hpp"
#include "protocols/coordination/facts.hpp"
#include "protocols/coordination/server.hpp"

namespace ordeal::protocols::coordination {

class ZabProperties final : public WatchingProperties {
 public:
  /// Observes the servers of `world`.
  /// REQUIRES: the servers have not started yet.
  explicit ZabProperties(sim::World& world);
  void before_healing() override;
  void finish() override;

 private:
  /// Liveness bound: every server must catch up within this time after faults are healed.
  static constexpr sim::Duration kCatchUp = std::chrono::seconds(2);

  /// The highest epoch that a server has promised and the latest history that it has reported.
  struct Word {
    Epoch promised = 0;
    Standing told;
  };

  /// A delivered transaction's epoch, and the hash of the history up to that transaction.
  struct Delivery {
    Epoch epoch = 0;
    std::uint64_t fingerprint = 0;
  };

  void on_promised(const Promised& fact, const sim::Node& node);
  void on_told(const Told& fact, const sim::Node& node);
  void on_led(const Led& fact, const sim::Node& node);
  void on_delivered(const Delivered& fact, const sim::Node& node);
  void on_locked(const Locked& fact, const sim::Node& client);
  void on_barrier(const AtBarrier& fact, const sim::Node& client);

  std::size_t one_leader_per_epoch_;
  std::size_t promises_are_kept_;
  std::size_t acknowledged_is_kept_;
  std::size_t leader_knows_all_;
  std::size_t same_order_;
  std::size_t writers_are_alone_;
  std::size_t barrier_opens_for_all_;
  std::size_t all_deliver_;
  std::size_t trees_agree_;
  std::size_t leader_changed_;
  std::size_t tail_cut_;
  std::size_t client_was_ahead_;
  std::size_t session_expired_;

  std::map<Epoch, sim::NodeId> leaders_;
  std::map<sim::NodeId, Word> words_;
  // The global delivery order, set by the first server to deliver each position. [0] is a sentinel.
  std::vector<Delivery> order_{Delivery{}};
  Tree tree_;                                         // result of applying all of `order_`
  std::map<std::string, std::int64_t> most_at_once_;  // peak number of children per znode
  std::map<std::string, Zxid> opened_;                // zxid at which each barrier opened
  sim::Time healed_at_;
  std::uint64_t delivered_when_healed_ = 0;
};

}  // namespace ordeal::protocols::coordination
