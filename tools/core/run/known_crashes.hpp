#pragma once
// Lets a run go on after a known crash of a C++ node. The crashing code must never execute, so the
// node is killed just before it; see "Known crashes" in docs/design/crashes.md.

#include <map>
#include <vector>

#include "sim/world.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Returns true if one of `faults` has killed `node` or cut its power. Only such a node is known to
/// be meant to survive the loss of its memory.
bool was_killed(sim::NodeId node, const std::vector<sim::FaultRecord>& faults);

class KnownCrashes {
 public:
  /// Schedules the kills for RunOptions::known_crashes. The arguments must outlive this object.
  KnownCrashes(sim::World& world, const std::vector<sim::Failure>& crashes);
  KnownCrashes(const KnownCrashes&) = delete;
  KnownCrashes& operator=(const KnownCrashes&) = delete;

  /// Must be called before the first event. `faults` must outlive the run.
  void follow(const std::vector<sim::FaultRecord>& faults) { faults_ = &faults; }
  /// Omits the remaining kills, for a run that goes on with other decisions.
  void cancel() { is_canceled_ = true; }
  /// Aborts the run with the crash of a node that is still down, which the healing would restart.
  void before_healing();
  /// Sets `known_exits` and `known_downtimes`.
  void add_to(RunResult& result) const;

 private:
  void kill_node(const sim::Failure& crash);

  sim::World& world_;
  const std::vector<sim::FaultRecord>* faults_ = nullptr;
  std::vector<sim::Failure> exits_;
  std::vector<Outage> downtimes_;            // One for each exit.
  std::map<sim::NodeId, std::size_t> down_;  // The exit of each node that has not started again.
  bool is_healed_ = false;
  bool is_canceled_ = false;
};

}  // namespace ordeal::tools
