#include "tools/course/learn/grade.hpp"

#include <map>
#include <nlohmann/json.hpp>

#include "tools/core/report/test_case.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {
namespace {

int points_of(const ExerciseCheckResult& part) { return part.is_passed ? part.check->points : 0; }

std::string output_of(const ExerciseCheckResult& part) {
  if (part.is_passed) return part.check->about;
  const std::string seed =
      part.failed_seed ? "seed " + std::to_string(*part.failed_seed) + ": " : "";
  return part.check->about + '\n' + seed + part.title +
         (part.details.empty() ? "" : '\n' + part.details);
}

std::string plain_text(const Exercise& exercise, const std::vector<ExerciseCheckResult>& parts) {
  std::string text = exercise.title + '\n';
  int points = 0, most = 0;
  for (const ExerciseCheckResult& part : parts) {
    points += points_of(part);
    most += part.check->points;
    text += "  " + std::to_string(points_of(part)) + " of " + std::to_string(part.check->points) +
            "  " +
            (part.is_passed ? part.check->name : padded(part.check->name + "  ", 12) + part.title) +
            '\n';
  }
  return text + std::to_string(points) + " of " + std::to_string(most) + " points\n";
}

std::string junit_text(const Exercise& exercise, const std::vector<ExerciseCheckResult>& parts) {
  TestCases cases;
  for (const ExerciseCheckResult& part : parts) {
    TestCase& test = cases.emplace_back();
    test.folder = exercise.name();
    test.name = part.check->name;
    test.file = part.check->file;
    test.seeds = part.runs;
    test.report_text = output_of(part);
    if (part.is_passed) continue;
    test.status = TestCase::Status::failed;
    test.failures.emplace_back();
    test.failures.back().kind.title = part.title;
  }
  return junit_xml(cases);
}

std::string gradescope_text(const Exercise&, const std::vector<ExerciseCheckResult>& parts) {
  nlohmann::json tests = nlohmann::json::array();
  for (const ExerciseCheckResult& part : parts) {
    tests.push_back({{"name", part.check->name},
                     {"score", points_of(part)},
                     {"max_score", part.check->points},
                     {"output", output_of(part)},
                     {"visibility", "visible"}});
  }
  // File names and program output need not be UTF-8.
  const nlohmann::json results = {{"tests", tests}};
  return results.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + '\n';
}

}  // namespace

GradeFormat find_grade_format(const std::string& name) {
  const std::map<std::string, GradeFormat> formats = {
      {"plain", &plain_text}, {"junit", &junit_text}, {"gradescope", &gradescope_text}};
  return formats.contains(name) ? formats.at(name) : nullptr;
}

}  // namespace ordeal::tools
