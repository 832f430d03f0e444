#pragma once
// Minimizes a scenario with explicit faults by removing, step by step, everything that the
// violation does not need.

#include <vector>

#include "tools/analysis/shrink/candidate_runner.hpp"

namespace ordeal::tools {

/// The removable components of a scenario.
enum class Part : std::uint8_t { faults, steps, overrides };

/// Returns the number of items of that component in `scenario`.
std::size_t size_of(const Scenario& scenario, Part part);
/// Returns the total number of faults, steps and overrides, which shrinking minimizes.
std::size_t size_of(const Scenario& scenario);

class RunMinimizer {
 public:
  /// REQUIRES: `record` is the result of running `begin`, and shows the violation that `runner`
  /// looks for.
  RunMinimizer(CandidateRunner& runner, Scenario begin, RunRecord record)
      : runner_(runner), scenario_(std::move(begin)), record_(std::move(record)) {}

  /// Shrinks until nothing can be removed or `runner.is_over()`. Returns true if the result is
  /// minimal: removing any single fault, step or override was tried and eliminates the violation.
  bool shrink();
  /// Like shrink(), but only removes faults, steps and overrides.
  void remove_unnecessary_items();

  const Scenario& scenario() const { return scenario_; }
  const RunRecord& record() const { return record_; }

 private:
  bool accept(std::uint64_t count, const CandidateRunner::Make& make,
              std::uint64_t* which = nullptr);
  bool accept(const std::vector<Scenario>& scenarios);
  void drop_decision_kinds();
  void replace_overrides_with_faults();
  bool remove_items(Part part);
  bool simplify_scenario();
  bool round_times();
  bool join_faults();
  bool try_random_variations();

  CandidateRunner& runner_;
  Scenario scenario_;
  RunRecord record_;
};

}  // namespace ordeal::tools
