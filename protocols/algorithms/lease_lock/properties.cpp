#include "protocols/algorithms/lease_lock/properties.hpp"

namespace ordeal::protocols::lease_lock {
namespace {

std::string text(Token token) { return "token " + std::to_string(token); }

}  // namespace

LockProperties::LockProperties(sim::World& world, std::vector<sim::NodeId> servers)
    : WorldProperties(world), servers_(std::move(servers)) {
  watch<LeaseStarted>([this](const LeaseStarted& event, sim::Node& server) {
    Lease& lease = last_started_[{server.id(), event.lock}];
    for (const sim::NodeId id : servers_) lease.began[id] = world_.node(id).clock().monotonic();
    lease.duration = event.duration;
  });
  watch<Granted>(
      [this](const Granted& event, sim::Node& server) { on_granted(event, server.id()); });
  watch<LockReleased>([this](const LockReleased& event) {
    released_.insert({event.lock, event.token});
    Lease& last = last_granted_[event.lock];
    if (event.token >= last.grant.token) last.duration = {};
  });
}

void LockProperties::on_granted(const Granted& event, sim::NodeId server) {
  Lease& previous = last_granted_[event.lock];
  const Granted& last = previous.grant;
  // A deposed leader may learn late that its lease was committed. The token then fences the holder.
  if (event.epoch < last.epoch) return;
  Lease& lease = last_started_[{server, event.lock}];
  const bool is_free = previous.duration == sim::Duration::zero() || last.holder == event.holder ||
                       lease.began[server] >= previous.began[server] + previous.duration;
  expect(one_lease_at_a_time_, is_free, [&] {
    return "process " + std::to_string(event.holder) + " got " + event.lock + " while process " +
           std::to_string(last.holder) + " had a lease on it, with " + text(last.token);
  });
  expect(tokens_increase_, event.token > last.token, [&] {
    return event.lock + " was granted with " + text(event.token) + " after " + text(last.token);
  });
  if (last.token != 0 && last.holder != event.holder) held(lock_changed_hands_);
  lease.grant = event;
  previous = lease;
  // The holder may already have obtained the token from the next leader, and released it there.
  if (released_.contains({event.lock, event.token})) previous.duration = {};
}

}  // namespace ordeal::protocols::lease_lock
