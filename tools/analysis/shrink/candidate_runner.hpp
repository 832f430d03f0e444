#pragma once
// Runs candidate scenarios once each to test whether they reproduce a given violation. Candidates
// run in worker processes, so a crash loses only that candidate. The result depends only on the
// scenarios, not on which worker finishes first. The exception are small batches of unmodified
// servers: those run in this process, where a snapshot can serve the next batch too.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "tools/analysis/shrink/changed_settings.hpp"
#include "tools/analysis/shrink/disk_losses.hpp"
#include "tools/analysis/shrink/failure_cause.hpp"
#include "tools/core/sweep/branch_runner.hpp"
#include "tools/core/sweep/sweep.hpp"

namespace ordeal::tools {

/// A counterexample found by shrink(), and the cost of the search.
struct ShrinkResult {
  Scenario scenario;
  RunRecord record;  ///< the result of running `scenario`
  /// True if the search finished, and removing any single fault, step or override loses the
  /// failure. False if a budget or an interrupt ended it.
  bool is_minimal = false;
  std::uint64_t runs = 0;                      ///< candidates that the whole search ran
  std::vector<std::string> pause_report = {};  ///< the threads that are paused, with their stacks
  /// True if overrides set random inputs to 0. They simplify the run, and are not required.
  bool has_zeroed_inputs = false;
  DiskLosses losses = {};
  std::vector<ChangedSetting> changed_settings = {};
};

/// Tests candidates against one violation, within a budget shared by all calls.
class CandidateRunner {
 public:
  struct Limits {
    int processes = 1;
    std::uint64_t events_max = 0;         ///< total budget of simulated events
    std::uint64_t runs_max = UINT64_MAX;  ///< total budget of candidates
  };
  /// Returns the candidate with the given 0-based number. Its first seed is run.
  using Make = std::function<Scenario(std::uint64_t)>;
  struct Failure {
    std::uint64_t number = 0;
    RunRecord record;  ///< see FailureCause::run_with_controls()
  };
  /// Receives the runs so far and the used part of the budget, ten times per second or after each
  /// candidate.
  using OnProgress = std::function<void(std::uint64_t runs, std::uint64_t percent)>;

  /// `cause` must outlive this object.
  CandidateRunner(const FailureCause& cause, Limits limits, OnProgress on_progress = {})
      : cause_(cause), limits_(limits), on_progress_(std::move(on_progress)) {}

  /// Returns the first of `candidates` that fails with the same cause, or nullopt.
  std::optional<ShrinkResult> first(const std::vector<Scenario>& candidates);
  std::optional<Failure> first(std::uint64_t count, const Make& make);
  /// Calls `take` for each candidate that fails with the same cause, in order, until `take` returns
  /// false or the events of all runs reach `events_max`. With `are_failures_rare`, only a candidate
  /// that crashes is repeated with a probe, which takes longer than a short run.
  void each(std::uint64_t count, const Make& make, const std::function<bool(const Failure&)>& take,
            std::uint64_t events_max = UINT64_MAX, bool are_failures_rare = false);
  /// Returns false if `candidate` fails only because it has lost its randomness, for example
  /// because all nodes draw the same identifier. This takes a short time, and is done even if
  /// is_over(), so that the last candidate of an unfinished search can be kept.
  bool is_plausible(const Scenario& candidate);

  const FailureCause& cause() const { return cause_; }
  const protocols::ProtocolSpec& spec() const { return cause_.spec(); }
  /// Returns true if the user interrupted or a budget is exhausted.
  bool is_over() const;
  /// Begins a stage of the search with a new budget, within the total budget of events. Its
  /// progress goes from the present value to `end_percent`.
  void begin_stage(std::uint64_t end_percent, std::uint64_t runs,
                   std::uint64_t events = UINT64_MAX);
  /// Counts a run that the caller has performed.
  void count_run();
  /// Charges each later candidate `factor` times its events, because making it takes runs too.
  void set_cost_factor(std::uint64_t factor) { cost_factor_ = factor; }
  std::uint64_t runs_left() const { return limits_.runs_max - std::min(runs_, limits_.runs_max); }
  std::uint64_t runs() const { return runs_; }

 private:
  struct Stage {
    std::uint64_t runs = 0, events = 0, percent = 0;  // At its start.
    std::uint64_t end_percent = 100;
  };

  std::uint64_t percent() const;
  SweepOptions sweep_of(std::uint64_t count) const;
  RunRecord run(const Scenario& candidate, sim::StackPool& stacks);

  const FailureCause& cause_;
  Limits limits_;
  const std::uint64_t total_events_max_ = limits_.events_max;
  Stage stage_;
  const OnProgress on_progress_;
  std::uint64_t runs_ = 0;
  std::uint64_t events_ = 0;
  std::uint64_t cost_factor_ = 1;
  std::set<std::string> rejected_;  // The texts of candidates, if runs are slow.
  std::optional<BranchRunner> branches_;
};

}  // namespace ordeal::tools
