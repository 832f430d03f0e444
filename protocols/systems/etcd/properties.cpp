#include "protocols/systems/etcd/properties.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::etcd {
namespace {

// The time that a leader may take to revoke a lease after its deadline, including the delay of the
// last keep-alive.
constexpr sim::Duration kExpiryDelayMax = std::chrono::seconds(2);

}  // namespace

EtcdProperties::EtcdProperties(sim::World& world, consensus::Group group)
    : WorldProperties(world, group.component), group_(std::move(group)) {
  watch(&EtcdProperties::on_revision);
  held_on<HistoryCompacted>(history_compacted_);
  watch(&EtcdProperties::on_granted);
  watch(&EtcdProperties::on_ended);
  watch(&EtcdProperties::on_sent);
  watch(&EtcdProperties::on_acknowledged);
  watch(&EtcdProperties::on_acquired);
  world.watch_roles([this](sim::Node& node) {
    if (group_.has(node.id()) && node.role().ends_with("leader")) undisturbed_since_ = world_.now();
  });
}

// Revisions and locks

void EtcdProperties::on_revision(const RevisionApplied& event, sim::Node& member) {
  const auto revision = static_cast<std::size_t>(event.revision);
  const std::uint64_t hash = sim::hash_of(event.changes);
  if (revision == change_hashes_.size()) {
    change_hashes_.push_back(hash);
    for (const KeyValue& change : event.changes) {
      if (change.lease != 0) leased_keys_[change.key] = change.create_revision;
      if (!change.is_deletion()) continue;
      if (const auto key = leased_keys_.extract(change.key))
        deletions_[key.mapped()] = event.revision;
    }
  }
  expect(one_change_, revision < change_hashes_.size() && change_hashes_[revision] == hash, [&] {
    return member.name() + " changed " + event.changes.front().key + " at revision " +
           std::to_string(revision) + ", which skips a revision or differs from an earlier use";
  });
}

bool EtcdProperties::is_deleted(Revision created, Revision at) const {
  const auto deletion = deletions_.find(created);
  return deletion != deletions_.end() && deletion->second <= at;
}

// Clients may learn of their turns in any order, so the previous holder is only known if its token
// is smaller.
void EtcdProperties::on_acquired(const LockAcquired& event, sim::Node& client) {
  Revision& previous = greatest_token_[event.name];
  const bool is_next = previous != 0 && previous < event.token;
  const bool has_key = !is_deleted(event.token, event.revision);
  expect(first_in_line_, has_key && (!is_next || is_deleted(previous, event.revision)), [&] {
    return client.name() + " took the lock " + event.name + " with token " +
           std::to_string(event.token) + " at revision " + std::to_string(event.revision) +
           (has_key ? ", while token " + std::to_string(previous) + " still held it"
                    : ", but its key was deleted at revision " +
                          std::to_string(deletions_.at(event.token)));
  });
  if (is_next) held(lock_changed_hands_);
  previous = std::max(previous, event.token);
}

// Leases

EtcdProperties::Instant EtcdProperties::instant() const {
  Instant now{world_.now(), {}};
  for (const sim::NodeId id : group_.servers) {
    now.clocks.push_back(
        {world_.kernel().machine(id).incarnation, world_.node(id).clock().monotonic()});
  }
  return now;
}

void EtcdProperties::on_granted(const LeaseGranted& event, sim::Node&) {
  if (leases_.contains(event.lease)) return;
  leases_[event.lease] = {.ttl = event.ttl, .last_sent = instant(), .promised = instant()};
}

void EtcdProperties::on_ended(const LeaseEnded& event, sim::Node&) {
  LeaseRecord& lease = leases_[event.lease];
  if (std::exchange(lease.has_ended, true) || !event.has_expired) return;
  held(lease_expired_);
  lease.expired = instant();
  check_duration(event.lease, lease);
}

void EtcdProperties::on_sent(const RenewalSent& event, sim::Node& client) {
  const auto lease = leases_.find(event.lease);
  if (lease == leases_.end()) return;
  lease->second.last_renewal = {client.id(), event.serial};
  lease->second.last_sent = instant();
}

void EtcdProperties::on_acknowledged(const RenewalAcknowledged& event, sim::Node& client) {
  LeaseRecord& lease = leases_[event.lease];
  if (lease.last_renewal != std::pair(client.id(), event.serial)) return;
  lease.promised = lease.last_sent;
  if (lease.expired) check_duration(event.lease, lease);
}

// The time to live must have passed on the clock of at least one member. A member that has
// restarted in between has no comparable readings, and gets the benefit of the doubt.
void EtcdProperties::check_duration(LeaseId id, const LeaseRecord& lease) {
  bool has_lasted = false;
  for (std::size_t i = 0; i < lease.promised.clocks.size(); ++i) {
    const ClockReading &from = lease.promised.clocks[i], &to = lease.expired->clocks[i];
    has_lasted |= from.incarnation != to.incarnation || to.monotonic - from.monotonic >= lease.ttl;
  }
  expect(lease_lasts_, has_lasted, [&] {
    const auto lasted =
        std::chrono::round<std::chrono::milliseconds>(lease.expired->time - lease.promised.time);
    return "lease " + std::to_string(id) + " with a time to live of " +
           sim::duration_text(lease.ttl) + " expired " +
           sim::duration_text(std::chrono::abs(lasted)) +
           (lasted.count() < 0 ? " before " : " after ") +
           world_.node(lease.last_renewal.first).name() + " sent an acknowledged keep-alive";
  });
}

void EtcdProperties::check_liveness() {
  for (const auto& [id, lease] : leases_) {
    const sim::Duration idle = world_.now() - std::max(undisturbed_since_, lease.last_sent.time);
    const sim::Duration allowed = lease.ttl + group_.options.election_timeout.low + kExpiryDelayMax;
    const bool is_kept_alive = lease.last_sent.time > undisturbed_since_ && idle <= allowed;
    if (is_kept_alive && !lease.has_ended) continue;
    expect_eventually(leases_expire_, lease.has_ended, idle > allowed, [&, number = id] {
      return "lease " + std::to_string(number) + " still exists after " + sim::duration_text(idle) +
             " without a keep-alive, a fault or an election";
    });
  }
}

}  // namespace ordeal::protocols::etcd
