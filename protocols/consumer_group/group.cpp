#include "protocols/consumer_group/group.hpp"

#include <algorithm>

#include "protocols/consumer_group/events.hpp"

namespace ordeal::protocols::consumer_group {

// A duplicate of an earlier `JoinGroup` must not count as rejoining: its sender has revoked nothing
// and may be processing its partitions.
bool Group::join(const Member& member, Generation last) {
  MemberState& state = members_[member];
  if (state.generation > last) return true;
  state.has_joined = true;
  state.last_heartbeat = node_.clock().monotonic();
  rebalance();
  const auto is_in = [&] { return generation_ > last && is_member(member, generation_); };
  return changed_.wait(options_.request_timeout, is_in);
}

// A rejected heartbeat must not extend the session. A member that can send but not receive never
// rejoins, so keeping its session alive would block the rebalance for the whole group.
bool Group::record_heartbeat(const Member& member, Generation generation) {
  if (is_rebalancing_ || !is_member(member, generation)) return false;
  members_.at(member).last_heartbeat = node_.clock().monotonic();
  return true;
}

bool Group::is_member(const Member& member, Generation generation) const {
  const auto state = members_.find(member);
  return state != members_.end() && state->second.generation == generation;
}

void Group::watch_sessions() {
  while (true) {
    node_.sleep(options_.poll);
    const auto expelled = std::erase_if(members_, [&](const auto& state) {
      if (node_.clock().monotonic() - state.second.last_heartbeat < options_.session) return false;
      node_.emit(Expelled{state.first, generation_});
      return true;
    });
    if (expelled != 0) rebalance();
  }
}

// Starts a rebalance, and completes it if all members have rejoined. Partitions are assigned
// round-robin.
void Group::rebalance() {
  is_rebalancing_ = true;
  const auto is_awaited = [](const auto& state) { return !state.second.has_joined; };
  if (options_.rules.rebalance_waits && std::ranges::any_of(members_, is_awaited)) return;
  is_rebalancing_ = false;
  ++generation_;
  std::uint64_t turn = 0;
  for (auto& [member, state] : members_) {
    state = {generation_, false, node_.clock().monotonic(), {}};
    for (std::uint64_t i = turn++; i < options_.partitions; i += members_.size()) {
      state.partitions.push_back(i);
    }
  }
  changed_.notify_all();
}

}  // namespace ordeal::protocols::consumer_group
