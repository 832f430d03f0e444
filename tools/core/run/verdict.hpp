#pragma once
// Derives the verdict of a run from its failures, leaving out the known ones.

#include <vector>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Returns the entries of `scenario.known_failures` that match `key`, in a run with faults of the
/// kinds `fault_kinds`. Returns none for a failure that the scenario expects or has in focus.
std::vector<const KnownFailure*> matching_known_failures(const Scenario& scenario,
                                                         const FailureKey& key,
                                                         const std::set<std::string>& fault_kinds);

/// Returns the kinds of those `faults` that took effect.
std::set<std::string> effective_kinds(const auto& faults) {
  std::set<std::string> kinds;
  for (const auto& fault : faults) {
    if (fault.has_acted) kinds.insert(fault.kind);
  }
  return kinds;
}

/// Marks the failures that match an entry of `scenario.known_failures`. For KnownFailure::needs,
/// this only requires that such a fault took effect; confirm_known_failures() decides.
void mark_known_failures(const Scenario& scenario, RunResult& result);

/// Returns the kinds of fault without which `key` must vanish to be a known failure. Returns none
/// if no entry matches, or if one matches regardless of faults.
std::set<std::string> kinds_to_confirm(const Scenario& scenario, const FailureKey& key,
                                       const std::set<std::string>& fault_kinds);

/// Returns `scenario` with the faults of its first seed, apart from these kinds. On a real system,
/// which cannot repeat a run, this control confirms a known failure.
Scenario without_fault_kinds(Scenario scenario, const std::set<std::string>& kinds);

/// Returns the warning that `key` has recurred in a run without faults of these kinds.
std::string refuted_text(const FailureKey& key, const std::set<std::string>& kinds);

/// Returns true if the run has a failure that is not known, other than a deviation from its script.
bool has_new_failure(const RunResult& result);

/// Replaces `result`, which has only known failures, by `control`, its run without faults of these
/// `kinds`. The faults of a known bug may keep every seed from reaching another one, or give it a
/// misleading witness. REQUIRES: has_new_failure(control).
void replace_by_control_run(RunResult& result, RunResult control,
                            const std::set<std::string>& kinds);

/// Returns the reason why a run with `key` is inconclusive if its control run has decided nothing.
std::string unconfirmed_text(const FailureKey& key, const std::set<std::string>& kinds);

/// Marks the failure with `key` as known or not. Leaves the verdict of the run to settle_verdict().
void set_known(const FailureKey& key, bool is_known, RunResult& result);

/// Sets `result.verdict` and `result.focus`.
void settle_verdict(const Scenario& scenario, RunResult& result);

/// Returns true if the run has a suspected failure that no known failure explains; see
/// is_suspected_failure().
bool suspects_other_failure(const Scenario& scenario, const RunResult& result);

}  // namespace ordeal::tools
