#pragma once
// Finds the branch point of a run, and changes to the run's own seed there; see BranchOptions.

#include "tools/core/run/event_reader.hpp"
#include "tools/core/run/fault_schedule.hpp"

namespace ordeal::tools {

class Trunk {
 public:
  /// All arguments must outlive this object.
  Trunk(const Scenario& scenario, const RunOptions& options, const protocols::Cluster& cluster,
        EventReader& events, FaultSchedule& faults)
      : scenario_(scenario),
        options_(options),
        cluster_(cluster),
        events_(events),
        faults_(faults) {}

  /// Returns the next time that may be the branch point, or kEndOfTime if the run is not on its
  /// trunk.
  sim::Time next_test() const { return next_test_; }
  /// Returns true while the run is in a start-up that it shares with other seeds.
  bool is_starting_up() const { return next_test_ != sim::kEndOfTime && !scenario_.branch.at; }
  /// Begins to follow the trunk, or goes on to the next test. Does nothing without a trunk.
  void extend();
  /// Changes to the run's own seed now, unless that has happened.
  void leave();
  /// Like EventReader::run_until(), but leaves the trunk on the way.
  bool run_until(sim::Time end);
  /// Processes the events up to the branch point, but stays on the trunk. `advance` runs up to an
  /// instant, and returns false if the run has ended. Returns false if there is no branch point.
  bool advance_to_branch_point(const std::function<bool(sim::Time)>& advance);
  /// Returns the time of leave(), or zero.
  sim::Duration length() const { return length_; }

 private:
  bool is_at_branch_point() const;

  const Scenario& scenario_;
  const RunOptions& options_;
  const protocols::Cluster& cluster_;
  EventReader& events_;
  FaultSchedule& faults_;
  sim::Time next_test_ = sim::kEndOfTime;
  sim::Duration length_{};
};

}  // namespace ordeal::tools
