#pragma once
// Implements one member of an etcd cluster. Every member serves every request: it answers reads and
// watches from its own store, and forwards writes and keep-alives to the leader. The leader also
// expires leases and compacts the history.

#include <map>
#include <optional>
#include <set>
#include <utility>

#include "protocols/lib/replica.hpp"
#include "protocols/systems/etcd/store.hpp"

namespace ordeal::protocols::etcd {

class Member {
 public:
  /// Recovers the member from the disk of `machine`. It runs in the component of `config.group`.
  Member(sim::Node& machine, const Config& config);
  void start();

 private:
  struct LeaseTimer {
    sim::Duration deadline{};
    bool is_expiring = false;  // A revocation is on its way, so the lease cannot be renewed.
  };

  template <class... M>
  void serve_commands(sim::Handles<M...>);
  template <class M>
  rsm::Result<typename M::Reply> submit(const M& command, const rsm::Caller& caller);
  template <class M>
  rsm::Result<typename M::Reply> forward(sim::NodeId leader, const M& request,
                                         sim::Duration timeout, rsm::RequestId id = {});
  rsm::Result<rsm::Registered> register_client(const rsm::RegisterClient& request,
                                               sim::NodeId caller);
  std::optional<sim::NodeId> await_leader(sim::NodeId caller, sim::Duration deadline);

  rsm::Result<RangeResponse> read(const Range& request);
  bool await_joining();
  bool catch_up();
  rsm::Result<ReadIndexResponse> read_index();
  rsm::Result<WatchResponse> watch(const Watch& request);

  rsm::Result<LeaseResponse> keep_alive(const LeaseKeepAlive& request, sim::NodeId caller);
  rsm::Result<LeaseResponse> renew(LeaseId lease);
  void lead(rsm::Epoch epoch);
  void expire_leases(rsm::Epoch epoch);

  const StoreState& stored() const { return replica_.machine().state; }
  sim::Duration now() const { return node_.clock().monotonic(); }

  sim::Node& node_;
  const Config config_;
  rsm::Replica<Store> replica_;  // All durable state

  // Volatile state
  bool has_joined_ = false;               // True once this incarnation has caught up with a leader.
  std::map<LeaseId, LeaseTimer> timers_;  // Valid only in the epoch that this member leads.
  std::set<std::pair<sim::NodeId, LeaseId>> renewing_;  // Keep-alives in progress, by caller
};

}  // namespace ordeal::protocols::etcd
