#pragma once
// Loads the installed course. The package `ordeal` has the exercises. The package
// `ordeal-solutions`, for teachers, adds their correct and wrong solutions, and the starter code of
// the exercises that continue another one, because that code solves the earlier exercise.

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "tools/core/support/environment.hpp"
#include "tools/core/support/result.hpp"
#include "tools/course/learn/exercise.hpp"

namespace ordeal::tools {

inline constexpr const char* kSolutionsPackage = "ordeal-solutions";

struct Course {
  std::vector<Exercise> exercises;  ///< in the order of teaching: by week, then by number

  /// Returns the exercise with this number, or null.
  const Exercise* find(std::uint64_t number) const;
  /// Returns the exercise with the number `argument`, or an error for the user.
  Result<const Exercise*> get(const std::string& argument) const;
  /// Returns true if the solutions are installed.
  bool has_solutions() const;
};

/// Loads all exercises, and prints their diagnostics to `env.err`.
Result<Course> read_course(Environment& env);

/// Fails unless `salt` is a file that is not empty.
Status check_salt(const std::filesystem::path& salt);

}  // namespace ordeal::tools
