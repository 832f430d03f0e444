#pragma once
// Lets a run go on after a known exit or crash of a node; see "Known crashes" in
// docs/design/crashes.md.

#include <cstdint>
#include <map>
#include <vector>

#include "sim/world.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// The action after a node exits: end the run, leave the node down, or restart it.
enum class AfterExit : std::uint8_t { fail, stay_down, restart };

/// Decides what follows each exit in one run, and records the known ones.
class KnownExits {
 public:
  /// Schedules a kill in place of each of `crashes` (see RunOptions::known_crashes), because the
  /// crashing code of a C++ node must never execute. The arguments must outlive this object.
  KnownExits(sim::World& world, const Scenario& scenario, const std::vector<sim::Failure>& crashes);
  KnownExits(const KnownExits&) = delete;
  KnownExits& operator=(const KnownExits&) = delete;

  /// Must be called before the first event. `faults` must outlive the run.
  void follow(const std::vector<sim::FaultRecord>& faults) { faults_ = &faults; }
  /// Returns what the caller must do after `exit` of the node `id`, and records the exit unless
  /// that is to fail. `may_restart` is false if the node was starting or stopping.
  AfterExit decide(sim::NodeId id, const sim::Failure& exit, bool may_restart);
  /// Omits the remaining kills, for a run that goes on with other decisions.
  void cancel_kills() { are_kills_canceled_ = true; }
  /// Aborts the run with the exit of a node that must stay down, which the healing would restart.
  void before_healing();
  /// Sets `known_exits` and `known_downtimes`. Replaces a later deviation from the script, which
  /// the script's author could not foresee, by the last exit. REQUIRES: `failure` has been set.
  void add_to(RunResult& result) const;

 private:
  struct DownNode {
    std::size_t exit;  // An index into exits_.
    std::uint32_t incarnation;
    bool restarts;
  };

  AfterExit admit(sim::NodeId id, const sim::Failure& exit, bool may_restart);
  bool survives_kill(sim::NodeId id) const;
  void on_lifecycle_change(sim::NodeId id);
  void kill_instead_of(const sim::Failure& crash, bool may_restart);

  sim::World& world_;
  const Scenario& scenario_;
  const std::vector<sim::Failure>& crashes_;
  const std::vector<sim::FaultRecord>* faults_ = nullptr;
  std::vector<sim::Failure> exits_;
  std::vector<Outage> downtimes_;  // One for each exit.
  std::map<sim::NodeId, DownNode> down_;
  std::map<sim::NodeId, int> restarts_;
  bool is_healed_ = false;
  bool are_kills_canceled_ = false;
};

}  // namespace ordeal::tools
