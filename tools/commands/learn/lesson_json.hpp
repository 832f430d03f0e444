#pragma once
// Builds the JSON documents of `sim learn --json`.

#include <filesystem>
#include <string>
#include <vector>

#include "tools/course/learn/check_result.hpp"

namespace ordeal::tools {

/// Returns the list of `exercises`, with the student's progress in `workspace`.
std::string exercises_document(const std::vector<Exercise>& exercises,
                               const std::filesystem::path& workspace);

/// Returns the document for a new `folder`, in which the student edits `file`.
std::string handout_document(const Exercise& exercise, const std::filesystem::path& folder,
                             const std::string& file);

/// Returns the `results` of the checks that ran, of which only the last may have failed, and the
/// `hints` that are due for that one.
std::string checks_document(const Exercise& exercise,
                            const std::vector<ExerciseCheckResult>& results,
                            const std::vector<std::string>& hints);

}  // namespace ordeal::tools
