#include "protocols/algorithms/gossip/members.hpp"

#include <algorithm>
#include <bit>

#include "protocols/algorithms/gossip/events.hpp"
#include "protocols/lib/round.hpp"

namespace ordeal::protocols::gossip {

Members::Members(sim::Node& node, const Options& options) : node_(node), options_(options) {
  const sim::Duration now = node_.clock().monotonic();
  for (const sim::NodeId member : options_.nodes) members_[member].since = now;
  const auto self = std::ranges::find(options_.nodes, node_.id());
  ping_index_ = static_cast<std::size_t>(self - options_.nodes.begin());
}

void Members::start() {
  if (options_.detector == Detector::swim) return node_.spawn("pings", [this] { probe_loop(); });
  for (const sim::NodeId other : options_.nodes) {
    if (other == node_.id()) continue;
    arrivals_.try_emplace(other, node_.clock().monotonic(), options_.period);
  }
  node_.spawn("heartbeats", [this] { heartbeat_loop(); });
}

// Failure detection

void Members::probe_loop() {
  while (true) {
    node_.sleep(options_.period);
    if (options_.rules.suspicion_times_out) expire_suspicions();
    const sim::NodeId target = next_target();
    if (target != node_.id()) ping(target);
  }
}

// Returns the next ping target, or this node's id if there is none. Round-robin selection, unlike
// random selection, bounds the time to detect a crash.
sim::NodeId Members::next_target() {
  for (std::size_t tries = 0; tries < options_.nodes.size(); ++tries) {
    ping_index_ = (ping_index_ + 1) % options_.nodes.size();
    const sim::NodeId target = options_.nodes[ping_index_];
    // Dead members must still be pinged. If a partition outlasts the suspicion timeout, each side
    // declares the other dead, and without these pings they would never rediscover each other.
    const bool is_probed = options_.rules.probe_dead_members || !considers_dead(target);
    if (target != node_.id() && is_probed) return target;
  }
  return node_.id();
}

void Members::ping(sim::NodeId target) {
  const MemberStatus before = members_.at(target).status;
  const auto ack = node_.call(target, Ping{updates_for(target)}, options_.rpc_timeout);
  if (ack) return apply_updates(ack->updates);
  if (before.state != MemberState::alive || probe_indirectly(target)) return;
  // If the target has refuted another suspicion in the meantime, this suspicion has an older
  // incarnation number and is ignored.
  apply_update(target, {before.incarnation, MemberState::suspect});
}

// Probes `target` indirectly, since only this node's link to it may be broken or slow. Returns true
// if any helper relays an ack.
bool Members::probe_indirectly(sim::NodeId target) {
  std::vector<sim::NodeId> helpers;
  const std::size_t count = options_.nodes.size();
  const std::size_t first = node_.draw_below("helper", count);
  for (std::size_t i = 0; i < count && helpers.size() < options_.indirect_probes; ++i) {
    const sim::NodeId helper = options_.nodes[(first + i) % count];
    if (helper == node_.id() || helper == target || considers_dead(helper)) continue;
    helpers.push_back(helper);
  }
  const auto round = call_all(node_, helpers, AskPing{target}, 3 * options_.rpc_timeout);
  if (!round->wait_for(1)) return false;
  apply_updates(round->responses().front().reply.updates);
  return true;
}

Ack Members::on(const Ping& ping, sim::NodeId from) {
  apply_updates(ping.updates);
  return {updates_for(from)};
}

std::optional<Ack> Members::on(const AskPing& request, sim::NodeId from) {
  const auto ack =
      node_.call(request.target, Ping{updates_for(request.target)}, options_.rpc_timeout);
  if (!ack) return std::nullopt;
  apply_updates(ack->updates);
  return Ack{updates_for(from)};
}

void Members::expire_suspicions() {
  const sim::Duration now = node_.clock().monotonic();
  for (const auto& [member_id, member] : members_) {
    const bool is_over = now - member.since >= options_.suspicion;
    if (member.status.state != MemberState::suspect || !is_over) continue;
    apply_update(member_id, {member.status.incarnation, MemberState::dead});
  }
}

// Dissemination

void Members::apply_updates(const MembershipUpdates& updates) {
  for (const auto& [member_id, status] : updates) apply_update(member_id, status);
}

void Members::apply_update(sim::NodeId member_id, MemberStatus received) {
  Member& member = members_.at(member_id);
  // Disseminate our own status again whenever we are accused. An earlier refutation may have
  // stopped spreading while the accuser was paused, and so never reached it.
  if (member_id == node_.id() && received.state != MemberState::alive) member.times_sent = 0;
  if (received <= member.status) return;
  if (member.status.state == MemberState::dead && !options_.rules.later_incarnation_wins) return;
  if (member_id == node_.id() && received.state != MemberState::alive) {
    if (!options_.rules.refute_suspicion) return;
    received = {received.incarnation + 1, MemberState::alive};
  }
  member = {received, node_.clock().monotonic(), 0};
  node_.emit(MemberStatusChanged{member_id, received});
}

// Returns the updates to piggyback on a message to `to`. Each update is sent O(log n) times, enough
// to reach every member with high probability (SWIM paper, section 4.1). A message to a suspect or
// dead member always includes that status, so that the member can refute it.
MembershipUpdates Members::updates_for(sim::NodeId to) {
  const auto retransmit_limit = static_cast<std::uint64_t>(3 * std::bit_width(members_.size()));
  MembershipUpdates updates;
  for (auto& [member_id, member] : members_) {
    const bool is_accused = member_id == to && member.status.state != MemberState::alive;
    const bool is_fresh = member.status != MemberStatus{} && member.times_sent < retransmit_limit;
    if (!is_fresh && !is_accused) continue;
    ++member.times_sent;
    updates.emplace_back(member_id, member.status);
  }
  return updates;
}

}  // namespace ordeal::protocols::gossip
