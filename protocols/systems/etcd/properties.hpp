#pragma once
// Checks etcd's guarantees about revisions, leases and locks from outside the nodes:
// - `one-change-per-revision`: revisions have no gaps, and mean the same changes on all members.
// - `lease-lasts-its-ttl`: a lease does not expire within its time to live after a client sent a
//   keep-alive that was acknowledged.
// - `lock-holder-is-first-in-line`: at the revision from which a client concludes that it holds a
//   lock, its key exists and that of the previous holder does not.
// - `abandoned-leases-expire` (eventually): a lease that is not renewed ends.
// - `history-compacted`, `lease-expired` and `lock-changed-hands` (sometimes).

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/consensus/group.hpp"
#include "protocols/api/world_properties.hpp"
#include "protocols/systems/etcd/events.hpp"

namespace ordeal::protocols::etcd {

class EtcdProperties final : public WorldProperties {
 public:
  /// REQUIRES: the members of `group` have not started yet.
  EtcdProperties(sim::World& world, consensus::Group group);

  void before_healing() override { undisturbed_since_ = world_.now(); }
  void check_liveness() override;

 private:
  struct ClockReading {
    std::uint32_t incarnation = 0;
    sim::Duration monotonic{};
  };
  // A point in time, also by the clock of each member, because clocks may drift.
  struct Instant {
    sim::Time time{};
    std::vector<ClockReading> clocks;
  };
  struct LeaseRecord {
    sim::Duration ttl{};
    std::pair<sim::NodeId, std::uint64_t> last_renewal = {};  // its client and serial number
    Instant last_sent = {};
    Instant promised = {};  // The time to live counts from here.
    std::optional<Instant> expired = {};
    bool has_ended = false;
  };

  void on_revision(const RevisionApplied& event, sim::Node& member);
  void on_granted(const LeaseGranted& event, sim::Node& member);
  void on_ended(const LeaseEnded& event, sim::Node& member);
  void on_sent(const RenewalSent& event, sim::Node& client);
  void on_acknowledged(const RenewalAcknowledged& event, sim::Node& client);
  void on_acquired(const LockAcquired& event, sim::Node& client);
  void check_duration(LeaseId id, const LeaseRecord& lease);
  Instant instant() const;
  bool is_deleted(Revision created, Revision at) const;

  const consensus::Group group_;
  const std::size_t one_change_ = declare("one-change-per-revision", PropertyKind::always);
  const std::size_t lease_lasts_ = declare("lease-lasts-its-ttl", PropertyKind::always);
  const std::size_t first_in_line_ = declare("lock-holder-is-first-in-line", PropertyKind::always);
  const std::size_t leases_expire_ = declare("abandoned-leases-expire", PropertyKind::eventually);
  const std::size_t history_compacted_ = declare("history-compacted", PropertyKind::sometimes);
  const std::size_t lease_expired_ = declare("lease-expired", PropertyKind::sometimes);
  const std::size_t lock_changed_hands_ = declare("lock-changed-hands", PropertyKind::sometimes);

  std::vector<std::uint64_t> change_hashes_ = {0, 0};  // by revision
  std::map<std::string, Revision> leased_keys_;        // their creation revisions
  std::map<Revision, Revision> deletions_;             // of leased keys, by creation revision
  std::map<LeaseId, LeaseRecord> leases_;
  std::map<std::string, Revision> greatest_token_;  // by lock
  sim::Time undisturbed_since_{};                   // the healing or the last election
};

}  // namespace ordeal::protocols::etcd
