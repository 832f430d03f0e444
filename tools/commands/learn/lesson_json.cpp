#include "tools/commands/learn/lesson_json.hpp"

#include <nlohmann/json.hpp>

#include "tools/core/support/json.hpp"
#include "tools/course/learn/progress.hpp"

namespace ordeal::tools {

std::string exercises_document(const std::vector<Exercise>& exercises,
                               const std::filesystem::path& workspace) {
  Json list = Json::array();
  for (const Exercise& exercise : exercises) {
    list.push_back({{"number", exercise.number()},
                    {"title", exercise.title},
                    {"question", exercise.question},
                    {"started", is_started(exercise, workspace)},
                    {"checks", exercise.checks.size()},
                    {"passed", passed_checks(exercise, workspace)}});
  }
  const Exercise* next = next_exercise(exercises, workspace);
  return json_document(
      "sim-exercises",
      {{"exercises", list}, {"next", next != nullptr ? Json(next->number()) : Json()}});
}

std::string handout_document(const Exercise& exercise, const std::filesystem::path& folder,
                             const std::string& file) {
  return json_document(
      "sim-handout",
      {{"exercise", exercise.number()}, {"folder", folder.string()}, {"file", file}});
}

std::string checks_document(const Exercise& exercise,
                            const std::vector<ExerciseCheckResult>& results,
                            const std::vector<std::string>& hints) {
  Json checks = Json::array();
  for (const ExerciseCheckResult& result : results) {
    checks.push_back({{"name", result.check->name}, {"passed", result.is_passed}});
    if (result.is_passed) continue;
    checks.back().update(
        Json{{"title", result.title}, {"details", result.details}, {"hints", hints}});
    if (result.failed_seed) checks.back()["seed"] = *result.failed_seed;
  }
  return json_document("sim-exercise", {{"exercise", exercise.number()},
                                        {"checks", checks},
                                        {"skipped", exercise.checks.size() - results.size()}});
}

}  // namespace ordeal::tools
