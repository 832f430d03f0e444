#pragma once
// Checks the guarantees of the store (DeCandia et al. 2007; Preguica et al. 2010) from outside the
// nodes. Causality between writes is derived from the writes that each client had seen, not from
// version vectors or timestamps, which are under test.

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/watching.hpp"
#include "protocols/lww_quorum/facts.hpp"
#include "protocols/lww_quorum/peer.hpp"

namespace ordeal::protocols::lww_quorum {

class StoreProperties final : public WatchingProperties {
 public:
  /// Watches the cluster's nodes and clients. REQUIRES: they have not started yet.
  StoreProperties(const Cluster& cluster, const Options& options);

  void before_healing() override { healed_at_ = world_.now(); }
  void finish() override;

 private:
  /// A bitset of one key's writes, indexed like `Key::writes`.
  using Past = std::vector<std::uint64_t>;
  /// The observed state of one write, which no crash can affect.
  struct Write {
    WriteId id;
    Past past;  // all causally preceding writes
    bool is_numbered = false;
    Version version;                // valid if `is_numbered`
    std::uint64_t numbered_as = 0;  // order of creation among all versions
  };
  struct Key {
    std::vector<Write> writes;  // in invocation order
    std::map<WriteId, std::size_t> places;
    std::size_t acknowledged = kNone;  // the last acknowledged write
    // The writes that each replica has acknowledged as durable, without superseded ones.
    std::map<sim::NodeId, std::set<std::size_t>> promised;
    std::set<std::size_t> buried;  // tombstones that some replica has purged
    std::map<sim::NodeId, std::set<std::size_t>> tombstones;  // all that each replica ever stored
  };
  static constexpr std::size_t kNone = ~std::size_t{0};

  void on_asked(const Asked& fact);
  void on_numbered(const Numbered& fact, sim::Node& node);
  void on_acknowledged(const Acknowledged& fact, sim::Node& node);
  void on_gathered(const ReadGathered& fact, sim::Node& node);
  void on_gained(const Gained& fact, sim::Node& replica);
  void on_replaced(const Replaced& fact, sim::Node& replica);
  void on_holds(const Holds& fact, sim::Node& replica);
  void on_forgot(const Forgot& fact, const sim::Node& replica);
  void check_dot(const Key& key, std::size_t place);
  void check_promises(const std::string& name, sim::NodeId replica);
  void check_convergence(const std::string& name);
  void watch_sometimes();

  bool follows(const Key& key, std::size_t later, std::size_t earlier) const;
  bool supersedes(const Key& key, std::size_t by, std::size_t loser) const;
  bool may_go(const Key& key, std::size_t loser, std::size_t by) const;
  bool has_promised(const Key& key, sim::NodeId replica, std::size_t place) const;
  /// Returns the index of the write in `key.writes`, or `kNone` if no client invoked it.
  std::size_t place_of(const Key& key, const WriteId& id) const;
  std::string text(const Key& key, std::size_t place) const;

  const Options options_;
  const Precedence precedence_;
  const Ring ring_;
  std::size_t acknowledged_is_on_w_;
  std::size_t promises_are_kept_;
  std::size_t siblings_are_not_lost_;
  std::size_t newest_stamp_wins_;
  std::size_t cause_does_not_win_;
  std::size_t dots_are_unique_;
  std::size_t quorums_intersect_;
  std::size_t value_was_written_;
  std::size_t keys_stay_with_theirs_;
  std::size_t dead_stay_dead_;
  std::size_t replicas_converge_;
  std::size_t hints_are_handed_off_;
  std::size_t siblings_met_;

  sim::Time last_asked_{};
  sim::Time healed_at_{};
  std::uint64_t numbered_ = 0;
  std::map<std::string, Key> keys_;
  std::map<Dot, WriteId> dots_;
  /// Maps each read in progress (coordinator, read number) to the last write acknowledged before it
  /// began.
  std::map<std::pair<sim::NodeId, std::uint64_t>, std::size_t> reads_;
};

}  // namespace ordeal::protocols::lww_quorum
