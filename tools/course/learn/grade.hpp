#pragma once
// Formats a grade as plain text, JUnit XML or Gradescope JSON.

#include <optional>
#include <string>
#include <vector>

#include "tools/course/learn/check_result.hpp"

namespace ordeal::tools {

/// Formats the results in `parts`. `form` is "plain", "junit" or "gradescope" (results.json);
/// returns nullopt for any other value. The output is deterministic.
std::optional<std::string> grade_text(const std::string& form, const Exercise& exercise,
                                      const std::vector<ExerciseCheckResult>& parts);

}  // namespace ordeal::tools
