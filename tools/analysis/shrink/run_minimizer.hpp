#pragma once
// Minimizes a scenario with explicit faults by removing, step by step, everything that the
// violation does not need.

#include <optional>
#include <vector>

#include "tools/analysis/shrink/candidate_runner.hpp"
#include "tools/analysis/shrink/ordinals.hpp"

namespace ordeal::tools {

/// Returns the total number of faults, pauses, steps and overrides, which shrinking minimizes.
std::size_t size_of(const Scenario& scenario);

class RunMinimizer {
 public:
  /// Makes `best` smaller. REQUIRES: it shows the violation that `runner` looks for.
  RunMinimizer(CandidateRunner& runner, ShrinkResult& best)
      : runner_(runner), scenario_(best.scenario), record_(best.record) {}

  /// Shrinks until nothing can be removed or `runner.is_over()`. Returns true if the result is
  /// minimal: removing any single fault, step or override was tried and eliminates the violation.
  bool shrink();
  /// Like shrink(), but only removes faults, steps and overrides.
  void remove_unnecessary_items();
  /// Removes listed thread pauses. Returns true if any were removed.
  bool remove_thread_pauses();

 private:
  std::optional<std::uint64_t> accept(std::uint64_t count, const CandidateRunner::Make& make);
  bool accept(const std::vector<Scenario>& scenarios);
  void drop_decision_kinds();
  void replace_overrides_with_faults();
  template <class List>
  bool remove_items(List Scenario::*items, const Ordinals* ordinals = nullptr);
  bool remove_pinned_items();
  bool reset_settings();
  bool remove_any_items();
  bool simplify_scenario();
  bool round_times();
  bool join_faults();
  bool try_random_variations();

  CandidateRunner& runner_;
  Scenario& scenario_;
  RunRecord& record_;
};

}  // namespace ordeal::tools
