#include "tools/course/learn/course.hpp"

#include <algorithm>

namespace ordeal::tools {

const Exercise* Course::find(std::uint64_t number) const {
  const auto found = std::ranges::find_if(exercises, [&](const Exercise& exercise) {
    return static_cast<std::uint64_t>(exercise.number()) == number;
  });
  return found == exercises.end() ? nullptr : &*found;
}

bool Course::has_solutions() const {
  return std::ranges::any_of(exercises, [](const Exercise& exercise) {
    std::error_code ignored;
    return std::filesystem::exists(exercise.folder / "solution", ignored);
  });
}

Course read_course(Environment& env) {
  Course course;
  for (const auto& folder : exercise_folders(find_shared(env, "exercises"))) {
    std::vector<Diagnostic> diagnostics;
    auto exercise = read_exercise(folder, diagnostics);
    for (const Diagnostic& diagnostic : diagnostics) env.err << render(diagnostic, false);
    if (!exercise) return {{}, ExitCode::invalid_file};
    course.exercises.push_back(*std::move(exercise));
  }
  if (course.exercises.empty()) {
    return {{},
            report_course_error(env, ExitCode::not_found, "no exercises came with this program")};
  }
  std::ranges::sort(course.exercises, {},
                    [](const Exercise& each) { return std::pair(each.week, each.number()); });
  for (const Exercise& exercise : course.exercises) {
    const Exercise* earlier = course.find(exercise.continues);
    if (exercise.continues == 0 || (earlier != nullptr && earlier < &exercise)) continue;
    return {{},
            report_course_error(env, ExitCode::invalid_file,
                                (exercise.folder / "exercise.yaml").string() +
                                    ": \"continues\" must be the number of an earlier exercise")};
  }
  return course;
}

ExitCode report_course_error(Environment& env, ExitCode exit, const std::string& problem) {
  const Style style = style_for(env, "auto", env.err_is_terminal);
  env.err << list_item_line(style.painted(Tint::bad, "error:") + ' ', problem);
  return exit;
}

ExitCode report_unknown_exercise(Environment& env, std::uint64_t number) {
  return report_course_error(env, ExitCode::not_found,
                             "there is no exercise " + std::to_string(number) + "; " +
                                 sim_command("learn") + " lists them");
}

bool accept_salt(Environment& env, const std::filesystem::path& salt) {
  std::error_code error;
  if (std::filesystem::file_size(salt, error) > 0 && !error) return true;
  report_course_error(
      env, ExitCode::not_found,
      "there is no salt in " + salt.string() + ": the file must contain some random text");
  return false;
}

}  // namespace ordeal::tools
