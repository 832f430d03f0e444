// Implements all-to-all heartbeat failure detection. Every node sends heartbeats to every other
// node and decides locally, by a fixed timeout or by phi accrual, which nodes have failed. This
// takes n * n messages per period, compared with 2 * n for SWIM.
#include "protocols/gossip/facts.hpp"
#include "protocols/gossip/members.hpp"

namespace ordeal::protocols::gossip {

void Members::beat_for_ever() {
  while (true) {
    node_.sleep(options_.period);
    const sim::Duration now = node_.clock().monotonic();
    for (const auto& [who, arrivals] : arrivals_) {
      node_.send(who, Heartbeat{});
      const bool is_overdue = options_.detector == Detector::phi
                                  ? arrivals.reaches(options_.phi, now)
                                  : arrivals.silence(now) >= options_.suspicion;
      if (is_overdue) set_standing(who, Standing::dead);
    }
  }
}

// An outage must not be sampled as an inter-arrival time. A detector that treats a minute of
// downtime as a slow link needs half a minute to detect the node's next crash.
void Members::on(const Heartbeat&, sim::NodeId from) {
  const auto arrivals = arrivals_.find(from);
  if (arrivals == arrivals_.end()) return;  // this node runs SWIM
  const sim::Duration longest =
      options_.rules.outage_is_no_interval ? options_.interval_max() : sim::Duration::max();
  arrivals->second.add(node_.clock().monotonic(), longest);
  set_standing(from, Standing::alive);
}

void Members::set_standing(sim::NodeId who, Standing standing) {
  Belief& belief = members_.at(who).belief;
  if (std::exchange(belief.standing, standing) != standing) node_.note(Believes{who, belief});
}

}  // namespace ordeal::protocols::gossip
