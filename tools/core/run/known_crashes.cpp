#include "tools/core/run/known_crashes.hpp"

#include <algorithm>

namespace ordeal::tools {

bool was_killed(sim::NodeId node, const std::vector<sim::FaultRecord>& faults) {
  return std::ranges::any_of(faults, [node](const sim::FaultRecord& fault) {
    return (fault.kind == "kill" || fault.kind == "crash") &&
           std::ranges::count(fault.victims.nodes, node) != 0;
  });
}

KnownCrashes::KnownCrashes(sim::World& world, const std::vector<sim::Failure>& crashes)
    : world_(world) {
  if (crashes.empty()) return;
  for (const sim::Failure& crash : crashes)
    world.kernel().at(crash.time - sim::Duration{1}, [this, &crash] { kill_node(crash); });
  world.watch_lifecycle([this](sim::NodeId id) {
    if (!world_.is_up(id)) return;
    if (const auto down = down_.extract(id)) downtimes_[down.mapped()].ended = world_.now();
  });
}

// A node that may not be restarted stays down, which the recovery could not tolerate.
void KnownCrashes::kill_node(const sim::Failure& crash) {
  const sim::NodeId id = world_.find(crash.node)->id();
  const bool restarts = was_killed(id, *faults_);
  if (is_canceled_ || !world_.is_up(id) || (is_healed_ && !restarts)) return;
  down_[id] = exits_.size();
  exits_.push_back(crash);
  exits_.back().crash_slice = 0;  // It does not happen in this run.
  downtimes_.push_back({crash.time, sim::kEndOfTime});
  world_.kill(id);
  // The message that has caused the crash must not reach the next incarnation.
  if (restarts) world_.kernel().at(crash.time + sim::Duration{1}, [this, id] { world_.start(id); });
}

void KnownCrashes::before_healing() {
  is_healed_ = true;
  if (!down_.empty() && !world_.failure()) world_.kernel().abort(exits_[down_.begin()->second]);
}

void KnownCrashes::add_to(RunResult& result) const {
  result.known_exits = exits_;
  result.known_downtimes = downtimes_;
}

}  // namespace ordeal::tools
