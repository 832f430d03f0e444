#include "tools/course/learn/class_report.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>
#include <utility>

#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Returns the known misconceptions by check name. They come from the first line of each wrong
// solution, e.g. "# late: remembers only the last request".
std::multimap<std::string, std::string> known_misconceptions(const Exercise& exercise) {
  std::multimap<std::string, std::string> misconceptions;
  std::error_code ignored;
  std::vector<fs::path> files;
  for (const auto& entry : fs::directory_iterator(exercise.folder / "wrong", ignored)) {
    files.push_back(entry.path());
  }
  std::ranges::sort(files);
  for (const fs::path& file : files) {
    const std::string text = read_file_or_empty(file);
    const std::string line = text.substr(0, text.find('\n'));
    const std::size_t colon = line.find(": ");
    if (!line.starts_with("# ") || colon == std::string::npos) continue;
    misconceptions.emplace(line.substr(2, colon - 2), line.substr(colon + 2));
  }
  return misconceptions;
}

// Returns `text` as a quoted CSV field (RFC 4180) on one line. Spreadsheets evaluate a formula even
// in quotes, so text that begins like one gets a leading apostrophe (OWASP, "CSV Injection").
std::string csv_field(std::string text) {
  std::ranges::replace_if(
      text, [](unsigned char c) { return c < ' '; }, ' ');
  constexpr std::array kFormulaStarts = {"=", "+", "-", "@", " ", "＝", "＋", "－", "＠"};
  const bool is_formula = std::ranges::any_of(
      kFormulaStarts, [&](const char* start) { return text.starts_with(start); });
  std::string field = is_formula ? "\"'" : "\"";
  for (const char c : text) field.append(c == '"' ? 2 : 1, c);
  return field + '"';
}

}  // namespace

Grade read_grade(const std::string& name, const std::string& results) {
  Grade grade;
  grade.name = name;
  const auto json = nlohmann::json::parse(results, nullptr, false);
  if (!json.is_object() || !json.contains("tests")) {
    grade.problem = "grading failed or took too long; grade it alone with `sim learn --grade`";
    return grade;
  }
  for (const auto& test : json["tests"]) {
    const int score = test.at("score").get<int>();
    grade.points += score;
    if (score < test.at("max_score").get<int>()) grade.failed.push_back(test.at("name"));
  }
  return grade;
}

std::string class_report(const Exercise& exercise, const std::vector<Grade>& grades) {
  std::map<std::string, std::size_t> failed;
  std::size_t all = 0, lost = 0;
  std::string problems;
  for (const Grade& grade : grades) {
    if (!grade.problem.empty()) {
      ++lost;
      problems += list_item_line("  ", grade.name + ": " + grade.problem);
      continue;
    }
    all += grade.failed.empty() ? 1U : 0U;
    for (const std::string& check : grade.failed) {
      ++failed[check];
      if (exercise.is_program()) break;
    }
  }
  std::ostringstream text;
  text << exercise.title << ": " << grades.size() << " submitted, " << all << " with full marks";
  if (lost > 0) text << ", " << lost << " not graded";
  text << '\n';
  const auto misconceptions = known_misconceptions(exercise);
  bool is_first = true;
  for (const ExerciseCheck& check : exercise.checks) {
    if (failed[check.name] == 0) continue;
    if (std::exchange(is_first, false)) text << '\n';
    text << hanging(padded(std::to_string(failed[check.name]), 5), check.name + ": " + check.about);
    const auto [first, last] = misconceptions.equal_range(check.name);
    for (auto misconception = first; misconception != last; ++misconception)
      text << hanging("     perhaps  ", misconception->second);
  }
  if (lost > 0) text << "\nNot graded:\n" << problems;
  return text.str();
}

std::string grade_table(const Exercise& exercise, const std::vector<Grade>& grades) {
  std::string text = "name,points,of,failed\n";
  for (const Grade& grade : grades) {
    const std::string failed =
        grade.problem.empty() ? joined(grade.failed, "; ") : "not graded: " + grade.problem;
    text += csv_field(grade.name) + ',' + std::to_string(grade.points) + ',' +
            std::to_string(exercise.points()) + ',' + csv_field(failed) + '\n';
  }
  return text;
}

}  // namespace ordeal::tools
