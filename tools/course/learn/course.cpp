#include "tools/course/learn/course.hpp"

#include <algorithm>

#include "tools/core/support/parse_integer.hpp"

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

Result<Course> read_course(Environment& env) {
  Course course;
  for (const auto& folder : exercise_folders(find_shared(env, "exercises"))) {
    std::vector<Diagnostic> diagnostics;
    auto exercise = read_exercise(folder, diagnostics);
    for (const Diagnostic& diagnostic : diagnostics) env.err << render(diagnostic, false);
    if (!exercise) return Error{ExitCode::invalid_file};
    course.exercises.push_back(*std::move(exercise));
  }
  if (course.exercises.empty()) {
    return Error{ExitCode::not_found, "no exercises came with this program"};
  }
  std::ranges::sort(course.exercises, {},
                    [](const Exercise& each) { return std::pair(each.week, each.number()); });
  for (const Exercise& exercise : course.exercises) {
    const Exercise* earlier = course.find(exercise.continues);
    if (exercise.continues == 0 || (earlier != nullptr && earlier < &exercise)) continue;
    return Error{ExitCode::invalid_file,
                 (exercise.folder / "exercise.yaml").string() +
                     ": \"continues\" must be the number of an earlier exercise"};
  }
  return course;
}

Result<const Exercise*> Course::get(const std::string& argument) const {
  std::uint64_t number = 0;
  if (!parse_unsigned(argument, number))
    return usage_error("CLI006", "expected an exercise number, not \"" + argument + '"');
  if (const Exercise* exercise = find(number)) return exercise;
  return Error{ExitCode::not_found, "there is no exercise " + std::to_string(number) + "; " +
                                        sim_command("learn") + " lists them"};
}

Status check_salt(const std::filesystem::path& salt) {
  std::error_code error;
  if (std::filesystem::file_size(salt, error) > 0 && !error) return {};
  return Error{ExitCode::not_found,
               "there is no salt in " + salt.string() + ": the file must contain some random text"};
}

}  // namespace ordeal::tools
