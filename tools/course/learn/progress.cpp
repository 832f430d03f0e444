#include "tools/course/learn/progress.hpp"

#include <algorithm>
#include <fstream>

#include "tools/core/support/atomic_file.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kProgressFile = ".progress";

bool has_passed(const Exercise& exercise, const fs::path& workspace) {
  return passed_checks(exercise, workspace) >= exercise.checks.size();
}

}  // namespace

bool is_started(const Exercise& exercise, const fs::path& workspace) {
  std::error_code ignored;
  return fs::is_directory(workspace / exercise.name(), ignored);
}

std::size_t passed_checks(const Exercise& exercise, const fs::path& workspace) {
  std::size_t passed = 0;
  std::ifstream(workspace / exercise.name() / kProgressFile) >> passed;
  return passed;
}

fs::path find_workspace(const std::vector<Exercise>& exercises) {
  std::error_code ignored;
  const std::string here = fs::current_path(ignored).filename();
  return std::ranges::contains(exercises, here, &Exercise::name) ? ".." : "";
}

void record_progress(const fs::path& folder, std::size_t passed) {
  (void)write_file_atomically(folder / kProgressFile, std::to_string(passed) + '\n');
}

std::string progress_text(const Exercise& exercise, const fs::path& workspace) {
  if (!is_started(exercise, workspace)) return "";
  if (has_passed(exercise, workspace)) return "passed";
  const std::size_t passed = passed_checks(exercise, workspace);
  if (passed == 0) return "started";
  return std::to_string(passed) + " of " + std::to_string(exercise.checks.size()) +
         " checks passed";
}

const Exercise* next_exercise(const std::vector<Exercise>& exercises, const fs::path& workspace) {
  const Exercise* skipped = nullptr;
  const Exercise* following = nullptr;
  for (const Exercise& exercise : exercises) {
    if (has_passed(exercise, workspace)) {
      following = nullptr;
      continue;
    }
    if (is_started(exercise, workspace)) return &exercise;
    if (skipped == nullptr) skipped = &exercise;
    if (following == nullptr) following = &exercise;
  }
  return following != nullptr ? following : skipped;
}

}  // namespace ordeal::tools
