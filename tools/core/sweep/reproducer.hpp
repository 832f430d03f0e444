#pragma once
// Runs a failure again with variations, and reports whether it recurs.

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// `undecided`: another failure ended the run before it could show this one.
enum class Recurrence : std::uint8_t { same_failure, no_failure, undecided };

/// Returns whether the run has the failure. A run that was cut short after `due`, the time of the
/// original failure, still shows its absence, unless the check needs the end of the run.
Recurrence recurrence_of(const RunResult& result, const FailureKey& key,
                         sim::Time due = sim::kEndOfTime);

/// The differences between a run and the original one.
struct Variation {
  std::set<std::string> disabled_faults = {};  ///< By their ids.
  sim::Overrides overrides = {};
  OnEvent on_event = {};

  /// Returns `overrides` with those that disable the faults.
  sim::Overrides all_overrides() const;
};

/// The outcome of a variation.
struct Reproduction {
  Recurrence recurrence = Recurrence::undecided;
  RunRecord record;
};

/// Holds all that it takes to repeat one failure of one run.
class Reproducer {
 public:
  using Run = std::function<Reproduction(const Variation&)>;

  /// Reproduces the failure `key` of `original`; by default, its leading one. `overrides` are those
  /// of that run beyond the scenario's. REQUIRES: `spec` outlives this object.
  Reproducer(Scenario scenario, const protocols::ProtocolSpec& spec, const RunRecord& original,
             sim::Overrides overrides, const std::optional<FailureKey>& key = {});
  /// Leaves the runs to `run`.
  explicit Reproducer(Run run) : run_(std::move(run)) {}

  /// Performs one run, as run_guarded() does. After an interrupt, the result is undecided.
  Reproduction run(const Variation& variation) const { return run_(variation); }

 private:
  Run run_;
};

/// Performs the run that `scenario` describes with its first seed, as run_guarded() does. Shrinking
/// and regressions store a failure in this form, and vary the scenario itself.
RunResult run_first_seed(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                         RunOptions options = {});

/// Returns the time of the failure `key` in `record`, or the end of time if it has none.
sim::Time failure_time(const RunRecord& record, const FailureKey& key);

}  // namespace ordeal::tools
