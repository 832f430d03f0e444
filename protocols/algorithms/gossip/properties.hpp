#pragma once
// Checks the guarantees of the gossip protocols from a global view of the cluster.
//
// For the data: no acknowledged update is lost, replicas contain only updates that clients made,
// and all replicas converge. For the failure detector (T. Chandra, S. Toueg 1996): crashed nodes
// are detected (completeness), and live nodes are not considered dead forever (accuracy). Temporary
// false positives are counted.

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "protocols/algorithms/gossip/peer.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/world_properties.hpp"

namespace ordeal::protocols::gossip {

class GossipProperties final : public WorldProperties {
 public:
  /// Observes the nodes of the cluster.
  /// REQUIRES: the nodes have not started yet.
  GossipProperties(sim::World& world, const Options& options);
  void before_healing() override;
  void check_liveness() override;
  bool had_time_to_converge() const override { return is_overdue_since(healed_at_); }
  /// Reports crash detection times, and how often live nodes were suspected or declared dead.
  std::vector<Diagnostic> diagnostics() const override;

 private:
  /// Replicas must converge within this time after the last fault and the last update, which allows
  /// two anti-entropy exchanges per pair. It also bounds how long a live node may be considered
  /// dead.
  static constexpr sim::Duration kConvergenceTimeout = std::chrono::seconds(3);
  using Pair = std::pair<sim::NodeId, sim::NodeId>;  // (observer, subject)
  struct DurationStats {
    std::uint64_t count = 0;
    sim::Duration shortest = sim::Duration::max();
    sim::Duration longest{};
    void add(sim::Duration span);
  };

  bool is_overdue_since(sim::Time time) const {
    return world_.now() - std::max(time, healed_at_) >= kConvergenceTimeout;
  }
  void watch_data();
  void watch_members();
  void on_update(const Record& record, const sim::Node& node);
  void check_insert(const Delta& delta, const sim::Node& node);
  void on_status_changed(const MemberStatusChanged& event, const sim::Node& node);
  void check_store(const sim::Node& node, const Store& store);
  struct Difference {
    std::string cause;  // See ViolationKey.
    std::string text;
  };
  Difference describe_difference(const Store& stored, const Store& expected,
                                 const std::string& if_extra) const;
  std::string format_value(const Value& value) const;
  std::string format_value(const Store& store, const std::string& key) const;
  const Peer* peer(sim::NodeId node) const { return world_.node(node).program<Peer>(); }

  const Options options_;
  const std::size_t dots_are_unique_ = declare("dots-are-unique", PropertyKind::always);
  const std::size_t requests_count_once_ = declare("requests-count-once", PropertyKind::always);
  const std::size_t writes_follow_observed_state_ =
      declare("writes-follow-observed-state", PropertyKind::always);
  const std::size_t acknowledged_writes_survive_ =
      declare("acknowledged-writes-survive", PropertyKind::eventually);
  const std::size_t no_spurious_updates_ = declare("no-spurious-updates", PropertyKind::eventually);
  const std::size_t nodes_converge_ = declare("nodes-converge", PropertyKind::eventually);
  const std::size_t detector_completeness_ =
      declare("detector-completeness", PropertyKind::eventually);
  const std::size_t detector_accuracy_ = declare("detector-accuracy", PropertyKind::eventually);
  const std::size_t anti_entropy_repaired_ =
      declare("anti-entropy-repaired", PropertyKind::sometimes);
  const std::size_t node_declared_dead_ = declare("node-declared-dead", PropertyKind::sometimes);
  const std::size_t suspicion_was_refuted_ =
      declare("suspicion-was-refuted", PropertyKind::sometimes);

  Store acknowledged_;                                          // merge of all acknowledged updates
  Store attempted_;                                             // merge of all attempted updates
  std::map<sim::NodeId, std::uint64_t> last_dot_;               // last acknowledged dot per node
  std::set<std::pair<std::uint64_t, std::uint64_t>> requests_;  // acknowledged (process, serial)
  sim::Time last_change_{};

  // time of each node's last start, crash, pause or resume
  std::map<sim::NodeId, sim::Time> last_transition_;
  std::map<Pair, std::pair<MemberStatus, sim::Time>> statuses_;  // latest status and its time
  DurationStats detection_times_;  // times from a crash to its detection
  DurationStats false_positives_;  // periods in which a live node was considered dead
  std::uint64_t suspected_ = 0;    // false suspicions of live nodes
  sim::Time healed_at_{};
};

}  // namespace ordeal::protocols::gossip
