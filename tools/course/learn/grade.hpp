#pragma once
// Formats a grade as plain text, JUnit XML or Gradescope JSON.

#include <string>
#include <vector>

#include "tools/course/learn/check_result.hpp"

namespace ordeal::tools {

/// Formats the results of all checks. The output is deterministic.
using GradeFormat = std::string (*)(const Exercise& exercise,
                                    const std::vector<ExerciseCheckResult>& parts);

/// Returns the format "plain", "junit" or "gradescope" (results.json), or null for any other name.
GradeFormat find_grade_format(const std::string& name);

}  // namespace ordeal::tools
