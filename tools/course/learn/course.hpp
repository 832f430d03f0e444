#pragma once
// Loads the installed course. The package `ordeal` has the exercises. The package
// `ordeal-solutions`, for teachers, adds their correct and wrong solutions, and the starter code of
// the exercises that continue another one, because that code solves the earlier exercise.

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "tools/core/support/environment.hpp"
#include "tools/core/support/exit_code.hpp"
#include "tools/course/learn/exercise.hpp"

namespace ordeal::tools {

inline constexpr const char* kSolutionsPackage = "ordeal-solutions";

struct Course {
  std::vector<Exercise> exercises;  ///< in the order of teaching: by week, then by number
  ExitCode exit = ExitCode::ok;     ///< otherwise `not_found` or `invalid_file`

  /// Returns the exercise with this number, or null.
  const Exercise* find(std::uint64_t number) const;
  /// Returns true if the solutions are installed.
  bool has_solutions() const;
};

/// Loads all exercises, and prints any errors to `env.err`.
Course read_course(Environment& env);

/// Prints "error: " and `problem` to `env.err`, and returns `exit`.
ExitCode report_course_error(Environment& env, ExitCode exit, const std::string& problem);
/// Reports that no exercise has this number, and returns `not_found`.
ExitCode report_unknown_exercise(Environment& env, std::uint64_t number);
/// Returns true if `salt` is a file that is not empty. Otherwise reports an error.
bool accept_salt(Environment& env, const std::filesystem::path& salt);

}  // namespace ordeal::tools
