#pragma once
// Defines the result of one check of an exercise, common to all kinds of exercise.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/report/run_report.hpp"
#include "tools/core/session/validated_scenario.hpp"
#include "tools/course/learn/exercise.hpp"

namespace ordeal::tools {

struct ExerciseCheckResult {
  const ExerciseCheck* check = nullptr;
  bool is_passed = false;
  std::uint64_t runs = 0;
  std::optional<std::uint64_t> failed_seed = {};
  std::string title = {};              ///< on failure: a one-line summary
  std::string details = {};            ///< on failure: an explanation, if available
  std::vector<NextCommand> next = {};  ///< commands the student can run for details
};

/// Runs the scenario's seeds in order and stops at the first unexpected result. The scenario's
/// directory is stripped from the messages, so that file names match the student's copies.
ExerciseCheckResult run_check(const ValidatedScenario& ready, const ExerciseCheck& check);

}  // namespace ordeal::tools
