#pragma once
// Feeds the fault driver of one run with the scenario's listed, random and enumerated faults.

#include <memory>
#include <optional>
#include <vector>

#include "sim/faults/random_plan.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// A run that follows a trunk must not depend on its later faults, not even on their triggers. Such
/// faults are therefore withheld from the driver until they are due, or until the branch point.
class FaultSchedule {
 public:
  /// `nodes` may be targeted. The other arguments must outlive this object.
  FaultSchedule(sim::World& world, std::vector<sim::NodeId> nodes, const Scenario& scenario,
                const RunOptions& options);

  sim::FaultDriver& driver() { return driver_; }
  /// Begins the fault phase now, and draws its faults up to `until`. Like all times here, that
  /// counts from the start of the phase.
  void arm(sim::Time until);
  /// Draws the random faults between the two times.
  void draw(sim::Time now, sim::Time until);
  /// Passes on the withheld faults that are due at `until`. With kEndOfTime, none is withheld
  /// from then on.
  void release(sim::Time until);
  /// Draws the faults after `now` again, from the seed that the world has.
  void redraw(sim::Time now, sim::Time until);
  /// Plans all faults again, after the scenario or the seed of the options has changed. Returns
  /// false, and leaves this object useless, unless those up to `now` are as many as before.
  /// REQUIRES: no fault after `now` has been released, and no random fault at all.
  bool replan(sim::Time now, sim::Time until);

  std::vector<FaultEffect> effects(sim::Time now);
  /// Returns all faults so far if RunOptions::list_decisions is set. Call at most once.
  std::vector<sim::PlannedFault> take_plan() { return std::move(plan_); }

 private:
  struct Withheld {
    std::size_t source;
    sim::PlannedFault fault;
  };

  void with_own_seed(const std::function<void()>& action);
  void plan(sim::Time until);
  void add(std::size_t source, std::vector<sim::PlannedFault> faults);

  sim::World& world_;
  const Scenario& scenario_;
  const RunOptions& options_;
  bool is_withholding_;
  sim::FaultDriver driver_;
  std::optional<sim::FaultGenerators> generators_;
  std::vector<Withheld> withheld_;
  std::size_t released_count_ = 0;
  std::vector<sim::PlannedFault> plan_;
};

}  // namespace ordeal::tools
