#pragma once
// Keeps a run of the playground paused between frames. A frame extends beyond the instant on the
// screen, so the run is ahead of that instant, and its checks are evaluated in retrospect.

#include "tools/commands/ui/frame_recorder.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// The times in this interface count from the end of the set-up phase, if any, as those of faults
/// do.
class LiveRun {
 public:
  /// Starts `scenario` with its first seed. REQUIRES: its `time.run` is never reached.
  explicit LiveRun(Scenario scenario);

  const Scenario& scenario() const { return scenario_; }
  /// Returns false if the run has forgotten the events at `begin`.
  bool remembers(sim::Duration begin) const { return origin_ + begin >= recorder_.begin(); }
  /// Runs at least to `until`, and forgets the events that precede `begin` by more than a second.
  /// If a traced program is stuck in a busy loop, returns the scenario to run instead, as
  /// run_scenario() would.
  std::optional<Scenario> advance(sim::Duration begin, sim::Duration until);
  /// Returns the members of FrameRecorder::to_json(), and:
  /// - "nodes": {name, group, is_client} for each machine.
  /// - "checks": {name, group, kind, is_checked, violation} for the checks and the properties at
  ///   `now`. Those of the kind "final" need the end of a run, and are not evaluated.
  /// - "digests": [at, digest] at fixed times from a second before `begin`. A digest covers the
  ///   messages sent and the events emitted before `at`, including log lines.
  /// - "ended": the reason, if the run has ended by `now`.
  /// REQUIRES: remembers(begin), and the run has been advanced to `until`.
  Json frame(sim::Duration begin, sim::Duration now, sim::Duration until);
  /// Returns the number of the latest attempt at Generator::setup_operation().
  int setup_attempt() const { return std::max(unrecorded_operations_, 1); }

 private:
  struct PropertySet {
    const protocols::Properties* properties;
    std::string group;
    std::map<std::string, sim::Time> first_checked = {};  // by the name of the property
  };

  void add_properties(const protocols::Properties& properties, const std::string& group);
  void add_to_digest(const sim::TraceEvent& event);
  Json digests(sim::Duration begin, sim::Duration until) const;
  checkers::History history_at(sim::Time now) const;
  Json checks_at(sim::Time now) const;

  const Scenario scenario_;
  const sim::Time origin_;
  protocols::ProtocolSpec spec_;
  RunOptions options_;
  FrameRecorder recorder_;
  std::vector<PropertySet> property_sets_;
  checkers::HistoryBuilder empty_history_;  // shares its values with the run's history
  std::vector<checkers::Operation> history_events_;
  int unrecorded_operations_ = 0;
  std::vector<std::uint64_t> digests_ = {0};  // one for each interval, up to the latest event
  sim::Overrides busy_loops_;
  std::optional<std::string> end_reason_;
  std::optional<OngoingRun> run_;
};

}  // namespace ordeal::tools
