#pragma once
// Grades one untrusted submission. A program is copied, completed with the node library, and run in
// a sandbox, so the submitted folder is never changed.

#include <filesystem>
#include <optional>
#include <string>

#include "tools/core/support/result.hpp"
#include "tools/course/learn/confinement.hpp"
#include "tools/course/learn/grade.hpp"
#include "tools/course/learn/kinds.hpp"

namespace ordeal::tools {

/// Returns the reason why no check can run on the submission in `folder`: it is refused, empty or
/// misplaced. Returns nullopt if it can be graded.
std::optional<std::string> submission_problem(const Exercise& exercise,
                                              const std::filesystem::path& folder);

/// Returns the warning for programs that run in lockstep because of `obstacle`.
std::string lockstep_warning(const std::string& obstacle);

/// Runs all checks and returns the grade in `form`, with the exit code `ok` for full marks and
/// `violation` otherwise. Any other exit code means that there is no grade. Warnings go to the
/// context's `env.err`.
Result<CommandOutput> grade_submission(const Exercise& exercise,
                                       const std::filesystem::path& folder, GradeFormat form,
                                       CourseContext course_context,
                                       const std::optional<std::filesystem::path>& salt);

}  // namespace ordeal::tools
