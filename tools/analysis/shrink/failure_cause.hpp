#pragma once
// Decides whether a smaller scenario fails for the same reason as the original run. The same
// symptom is not enough: a correct protocol also fails if shrinking takes away the time or the
// randomness that it needs. See docs/design/shrinking.md.

#include <cstdint>
#include <set>
#include <string>

#include "tools/analysis/shrink/needed_faults.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// What a counterexample must share with the original run. Most requirements are control runs,
/// such as "the failure persists with a longer recovery". A control applies only if the original
/// run satisfies it.
class FailureCause {
 public:
  enum class Kind : std::uint8_t {
    safety,    ///< an invariant, a consistency model or a crash; no delay could excuse it
    liveness,  ///< something never happens; a counterexample keeps its seed and recovery time
    /// a figure exceeds its limit, or something happens too late; a counterexample also keeps the
    /// cluster and the workload, and no fault in it gets longer
    limit,
  };

  /// Examines the first seed of `run` with up to four runs in this process, and with up to
  /// `family_runs_max` more for the kinds of fault that it needs. If `compares_variant`
  /// is set and the run passes without its variant, so must every counterexample.
  /// REQUIRES: `failure` is the record of `run`, and is_shrinkable(failure). `spec` outlives this.
  FailureCause(Scenario run, const protocols::ProtocolSpec& spec, const RunRecord& failure,
               bool compares_variant, std::uint64_t family_runs_max);

  const protocols::ProtocolSpec& spec() const { return spec_; }
  const FailureKey& key() const { return key_; }
  Kind kind() const { return kind_; }
  /// Returns true if the clients must keep issuing requests, because the check measures them.
  bool needs_workload() const { return needs_workload_; }

  /// Returns true if a counterexample may have faults of this kind: the original run needs its
  /// fault_family(), or its network has the same effect.
  bool allows(const std::string& fault_kind) const;
  /// Returns `run`, a variation of the original, with the faults of the original that may be needed
  /// in place of its own. If that is all of them, `run` is unchanged.
  Scenario with_needed_faults(Scenario run) const;
  /// Returns those faults, without the steps.
  const std::vector<sim::PlannedFault>& needed_faults() const { return reduced_.faults; }
  /// Returns the original run with the faults that occurred in place of its generators.
  const Scenario& listed_original() const { return listed_; }

  /// Returns false if `candidate` lacks time, randomness or load that the original run had and
  /// that a correct protocol may need. Runs nothing.
  bool admits(const Scenario& candidate) const;
  /// Runs the first seed of `candidate` and its controls. Returns the candidate's record, whose
  /// verdict is `pass` if a control shows another cause, and whose `events` include the controls.
  RunRecord run_with_controls(const Scenario& candidate, sim::StackPool& stacks) const;

  /// Returns true if `candidate` has no randomness although the original run had.
  bool has_lost_randomness(const Scenario& candidate) const;
  /// Runs `candidate` with up to 100 seeds for the random choices of the nodes, and with its own
  /// network, disks and faults. Returns the first record that reproduces the failure, or else the
  /// last. Its `events` include all runs.
  RunRecord run_with_seeds(const Scenario& candidate, sim::StackPool& stacks) const;

  /// Returns `counterexample`, whose record is `record`, in a form that a correct protocol passes.
  /// A liveness failure gets the longer recovery of its control. A safety failure loses the
  /// liveness checks, for which it may no longer have enough time or randomness.
  /// Those checks also prolong a run, so if the failure needs that time, the result has a longer
  /// recovery, or else keeps them.
  Scenario completed(const Scenario& counterexample, const RunRecord& record) const;

 private:
  Scenario with_passable_checks(Scenario counterexample, const RunRecord& record) const;
  void classify(const RunResult& result);
  void restrict_faults(const RunRecord& failure, std::uint64_t runs_max, sim::StackPool& stacks);
  Scenario with_more_time(Scenario scenario) const;
  bool violates_same_check(const RunRecord& record) const;

  const Scenario original_;
  const protocols::ProtocolSpec& spec_;
  const FailureKey key_;
  const sim::Duration simulated_;
  const sim::Duration longest_fault_;
  Scenario listed_ = original_;
  Scenario reduced_ = original_;
  NeededFaults needed_;
  std::optional<std::set<std::string>> families_;  // Unset if all are allowed.
  std::set<std::string> known_kinds_;  // Those of a known bug with this key, which the run lacks.
  Kind kind_ = Kind::safety;
  bool needs_workload_ = false;
  bool needs_run_time_ = false;
  bool persists_with_more_time_ = false;
  bool needs_faults_ = false;
  bool needs_variant_ = false;
  std::set<std::string> liveness_checks_;  // names of checkers and properties
  bool has_liveness_property_ = false;
};

}  // namespace ordeal::tools
