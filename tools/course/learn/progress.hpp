#pragma once
// Tracks a student's progress. The student's workspace is the directory that holds the exercises'
// folders, and each folder records the result of its last check.

#include <filesystem>
#include <string>
#include <vector>

#include "tools/course/learn/exercise.hpp"

namespace ordeal::tools {

/// Returns the workspace relative to the current directory: ".." if that is the folder of one of
/// the `exercises`, and otherwise an empty path.
std::filesystem::path find_workspace(const std::vector<Exercise>& exercises);

/// Records in `folder` that the first `passed` checks of the exercise have passed.
void record_progress(const std::filesystem::path& folder, std::size_t passed);

/// Returns true if the workspace has a folder for the exercise.
bool is_started(const Exercise& exercise, const std::filesystem::path& workspace);

/// Returns the number that record_progress() has stored for the exercise, or 0.
std::size_t passed_checks(const Exercise& exercise, const std::filesystem::path& workspace);

/// Returns "passed", "2 of 5 checks passed", "started", or an empty string if the workspace has no
/// folder for the exercise.
std::string progress_text(const Exercise& exercise, const std::filesystem::path& workspace);

/// Returns the exercise to work on next: the first unfinished one, or else the first new one after
/// the last that has passed, or else the first that was skipped. Returns null if all have passed.
const Exercise* next_exercise(const std::vector<Exercise>& exercises,
                              const std::filesystem::path& workspace);

}  // namespace ordeal::tools
