// Implements all-to-all heartbeat failure detection. Every node sends heartbeats to every other
// node and decides locally, by a fixed timeout or by phi accrual, which nodes have failed. This
// takes n * n messages per period, compared with 2 * n for SWIM.
#include "protocols/algorithms/gossip/events.hpp"
#include "protocols/algorithms/gossip/members.hpp"

namespace ordeal::protocols::gossip {

void Members::heartbeat_loop() {
  while (true) {
    node_.sleep(options_.period);
    const sim::Duration now = node_.clock().monotonic();
    for (const auto& [member_id, arrivals] : arrivals_) {
      node_.send(member_id, Heartbeat{});
      const bool is_overdue = options_.detector == Detector::phi
                                  ? arrivals.reaches(static_cast<std::int64_t>(options_.phi), now)
                                  : arrivals.silence(now) >= options_.suspicion;
      if (is_overdue) set_state(member_id, MemberState::dead);
    }
  }
}

// An outage must not be sampled as an inter-arrival time. A detector that treats a minute of
// downtime as a slow link needs half a minute to detect the node's next crash.
void Members::on(const Heartbeat&, sim::NodeId from) {
  const auto arrivals = arrivals_.find(from);
  if (arrivals == arrivals_.end()) return;  // this node runs SWIM
  const sim::Duration longest =
      options_.rules.exclude_outages_from_window ? options_.interval_max() : sim::Duration::max();
  arrivals->second.add(node_.clock().monotonic(), longest);
  set_state(from, MemberState::alive);
}

void Members::set_state(sim::NodeId member_id, MemberState state) {
  MemberStatus& status = members_.at(member_id).status;
  if (std::exchange(status.state, state) != state)
    node_.emit(MemberStatusChanged{member_id, status});
}

}  // namespace ordeal::protocols::gossip
