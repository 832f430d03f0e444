#pragma once
// Checks the guarantees of Kubernetes against the contents of etcd and the running containers:
// - `pod-runs-at-most-once`: no two nodes run the same pod at once. For a StatefulSet, this covers
//   all pods that have had the same name.
// - `informer-never-goes-back`: the versions that a component sees do not decrease, even across a
//   restart.
// - `no-surplus-pods`: the live pods that one controller manager knows it has created for an
//   application do not outnumber the replicas that it saw. Timeouts and failovers may still cause a
//   temporary surplus.
// - `leader-lease-is-honored`: a lease changes hands only after its holder's renew deadline.
// - `converges-to-spec` (eventually): every application has exactly its pods and reports them, no
//   other pod exists, and the containers match the pods. It is not checked if `time.recover` is 0.
// - `pod-evicted`, `watch-expired` and `leader-replaced` (sometimes).

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "protocols/api/world_properties.hpp"
#include "protocols/systems/kubernetes/messages.hpp"
#include "protocols/systems/kubernetes/options.hpp"

namespace ordeal::protocols::kubernetes {

class ClusterProperties final : public WorldProperties {
 public:
  /// REQUIRES: no node has started yet.
  ClusterProperties(sim::World& world, const Options& options);

  /// Extends the run until the cluster has converged, up to a limit that follows from the timeouts
  /// and the number of replicas. A short `time.recover` therefore causes no false alarm.
  sim::Duration extend_run() override;
  void check_liveness() override;

 private:
  struct Container {
    sim::NodeId node;
    Uid uid = 0;
  };

  void on_revision(const etcd::RevisionApplied& event);
  void on_lease(const Object& previous, const Object& lease);
  void on_informed(Version version, const sim::Node& component);
  void on_pod_created(const PodCreated& event, const sim::Node& controller);
  void on_container(const ContainerChanged& event, const sim::Node& kubelet);
  std::optional<std::string> find_divergence() const;

  const Options options_;
  const std::size_t at_most_once_ = declare("pod-runs-at-most-once", PropertyKind::always);
  const std::size_t never_back_ = declare("informer-never-goes-back", PropertyKind::always);
  const std::size_t no_surplus_ = declare("no-surplus-pods", PropertyKind::always);
  const std::size_t lease_honored_ = declare("leader-lease-is-honored", PropertyKind::always);
  const std::size_t converges_ = declare("converges-to-spec", PropertyKind::eventually);
  const std::size_t pod_evicted_ = declare("pod-evicted", PropertyKind::sometimes);
  const std::size_t watch_expired_ = declare("watch-expired", PropertyKind::sometimes);
  const std::size_t leader_replaced_ = declare("leader-replaced", PropertyKind::sometimes);

  Objects objects_;  // The contents of etcd at `version_`.
  Version version_ = 1;
  std::map<std::string, sim::Time> renewed_at_;         // by lease
  std::map<Uid, std::optional<sim::NodeId>> creators_;  // by pod, until it begins to terminate
  std::multimap<std::string, Container> containers_;    // those that are running, by pod name
  std::map<std::pair<sim::NodeId, std::string>, Version> seen_;  // by machine and component
  bool is_healed_ = false;  // Only a run with a recovery phase is offered an extension.
  sim::Duration extended_{};
};

}  // namespace ordeal::protocols::kubernetes
