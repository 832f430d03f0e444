#include "protocols/consumer_group/group.hpp"

#include <algorithm>

#include "protocols/consumer_group/facts.hpp"

namespace ordeal::protocols::consumer_group {

// A duplicate of an earlier `JoinGroup` must not count as rejoining: its sender has revoked nothing
// and may be processing its partitions.
bool Group::join(const Member& member, Generation last) {
  Seat& seat = seats_[member];
  if (seat.generation > last) return true;
  seat.has_joined = true;
  seat.heard_at = node_.clock().monotonic();
  rebalance();
  const auto is_in = [&] { return generation_ > last && is_member(member, generation_); };
  return changed_.wait(options_.request_timeout, is_in);
}

// A rejected heartbeat must not extend the session. A member that can send but not receive never
// rejoins, so keeping its session alive would block the rebalance for the whole group.
bool Group::hear(const Member& member, Generation generation) {
  if (is_rebalancing_ || !is_member(member, generation)) return false;
  seats_.at(member).heard_at = node_.clock().monotonic();
  return true;
}

bool Group::is_member(const Member& member, Generation generation) const {
  const auto seat = seats_.find(member);
  return seat != seats_.end() && seat->second.generation == generation;
}

void Group::watch_sessions() {
  while (true) {
    node_.sleep(options_.poll);
    const auto expelled = std::erase_if(seats_, [&](const auto& seat) {
      if (node_.clock().monotonic() - seat.second.heard_at < options_.session) return false;
      node_.note(Expelled{seat.first, generation_});
      return true;
    });
    if (expelled != 0) rebalance();
  }
}

// Starts a rebalance, and completes it if all members have rejoined. Partitions are assigned
// round-robin.
void Group::rebalance() {
  is_rebalancing_ = true;
  const auto is_awaited = [](const auto& seat) { return !seat.second.has_joined; };
  if (options_.rules.rebalance_waits && std::ranges::any_of(seats_, is_awaited)) return;
  is_rebalancing_ = false;
  ++generation_;
  std::uint64_t turn = 0;
  for (auto& [member, seat] : seats_) {
    seat = {generation_, false, node_.clock().monotonic(), {}};
    for (std::uint64_t i = turn++; i < options_.partitions; i += seats_.size()) {
      seat.partitions.push_back(i);
    }
  }
  changed_.notify_all();
}

}  // namespace ordeal::protocols::consumer_group
