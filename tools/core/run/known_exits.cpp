#include "tools/core/run/known_exits.hpp"

#include <algorithm>

#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/verdict.hpp"

namespace ordeal::tools {

KnownExits::KnownExits(sim::World& world, const Scenario& scenario,
                       const std::vector<sim::Failure>& crashes)
    : world_(world), scenario_(scenario), crashes_(crashes) {
  if (crashes.empty() && scenario.known_failures.empty()) return;
  for (const sim::Failure& crash : crashes) {
    if (crash.time > sim::Time{})
      world.kernel().at(crash.time - sim::Duration{1}, [&] { kill_instead_of(crash, true); });
  }
  world.watch_lifecycle([this](sim::NodeId id) { on_lifecycle_change(id); });
}

// An entry with `needs` requires a control run, so it does not let the run go on.
AfterExit KnownExits::decide(sim::NodeId id, const sim::Failure& exit, bool may_restart) {
  const bool is_known = !matching_known_failures(scenario_, failure_key(exit), {}).empty();
  return is_known ? admit(id, exit, may_restart) : AfterExit::fail;
}

// The recovery cannot do without a node.
AfterExit KnownExits::admit(sim::NodeId id, const sim::Failure& exit, bool may_restart) {
  constexpr int kRestartsMax = 10;
  const bool restarts = may_restart && survives_kill(id) && restarts_[id]++ < kRestartsMax;
  if (is_healed_ && !restarts) return AfterExit::fail;
  down_[id] = {exits_.size(), world_.kernel().machine(id).incarnation, restarts};
  exits_.push_back(exit);
  exits_.back().crash_slice = 0;  // It does not happen in this run.
  downtimes_.push_back({exit.time, sim::kEndOfTime});
  return restarts ? AfterExit::restart : AfterExit::stay_down;
}

// Returns true if the node has been restarted without a clean shutdown before. Any other node may
// not be meant to survive the loss of its memory.
bool KnownExits::survives_kill(sim::NodeId id) const {
  const auto is_kill = [id](const sim::FaultRecord& fault) {
    return (fault.kind == "kill" || fault.kind == "crash") &&
           std::ranges::contains(fault.victims.nodes, id);
  };
  return world_.kernel().machine(id).incarnation > 1 &&
         (!world_.node(id).on_shutdown() || std::ranges::any_of(*faults_, is_kill));
}

// A crash at the instant of a start cannot be preceded by a kill at an earlier time.
void KnownExits::on_lifecycle_change(sim::NodeId id) {
  if (!world_.is_up(id)) return;
  const auto down = down_.find(id);
  if (down != down_.end() && down->second.incarnation != world_.kernel().machine(id).incarnation) {
    downtimes_[down->second.exit].ended = world_.now();
    down_.erase(down);
  }
  for (const sim::Failure& crash : crashes_) {
    if (crash.time == world_.now() && crash.node == world_.node(id).name())
      kill_instead_of(crash, false);
  }
}

void KnownExits::kill_instead_of(const sim::Failure& crash, bool may_restart) {
  const sim::NodeId id = world_.find(crash.node)->id();
  if (are_kills_canceled_ || !world_.is_up(id)) return;
  // A fault may start the node again at the very instant of its crash.
  const bool is_repeated = std::ranges::any_of(exits_, [&](const sim::Failure& exit) {
    return exit.time == crash.time && exit.node == crash.node;
  });
  const AfterExit next = is_repeated ? AfterExit::stay_down : admit(id, crash, may_restart);
  if (next != AfterExit::fail) world_.kill(id);
  // The message that has caused the crash must not reach the next incarnation.
  if (next == AfterExit::restart)
    world_.kernel().at(crash.time + sim::Duration{1}, [this, id] { world_.start(id); });
}

void KnownExits::before_healing() {
  is_healed_ = true;
  for (const auto& [id, down] : down_) {
    if (!down.restarts && !world_.failure()) world_.kernel().abort(exits_[down.exit]);
  }
}

void KnownExits::add_to(RunResult& result) const {
  result.known_exits = exits_;
  result.known_downtimes = downtimes_;
  if (result.failure && result.failure->kind == sim::FailureKind::script && !exits_.empty())
    result.failure = exits_.back();
}

}  // namespace ordeal::tools
