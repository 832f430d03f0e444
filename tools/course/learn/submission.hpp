#pragma once
// Finds and builds a student's program: a directory with one program in a supported language.

#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/support/result.hpp"
#include "tools/course/learn/exercise.hpp"
#include "tools/course/learn/sandbox.hpp"

namespace ordeal::tools {

struct CourseLanguage {
  std::string name;                     ///< e.g. "python"; for `--language` and starter directories
  std::string file;                     ///< e.g. "server.py"
  std::string library;                  ///< the node library, e.g. "node.py"
  std::vector<std::string> extensions;  ///< of source files, e.g. ".py"
  std::string tool;                     ///< the compiler or interpreter, e.g. "python3"
  /// The shell command that compiles the program in the current directory to the file "$output".
  /// Empty if the language needs no build.
  std::string build;
  std::vector<std::string> command;  ///< the node's command, relative to the submission

  /// Returns the folder of the starter code for `exercise`, which need not exist.
  std::filesystem::path starter_of(const Exercise& exercise) const;
  /// Returns the path of the node library that belongs to `exercise`.
  std::filesystem::path library_of(const Exercise& exercise) const;
  /// Returns the absolute path of the tool, found as for a scenario, or an error if it is missing.
  Result<std::filesystem::path> find_tool() const;
};

std::span<const CourseLanguage> course_languages();
/// Returns the language called `name`, or null.
const CourseLanguage* find_course_language(std::string_view name);

struct Submission {
  std::filesystem::path folder;
  const CourseLanguage* language = nullptr;
  const Sandbox* sandbox = nullptr;  ///< null if students run their own program
  bool is_traced = true;             ///< false: the program runs untraced, in lockstep

  /// Returns the `--set` options that make a scenario run this program.
  std::vector<std::string> sets() const;
  /// Returns the program's source files, including the node library, relative to `folder`.
  std::vector<std::filesystem::path> sources() const;
};

/// Returns the program in `folder`, or nullopt if there is none. `language` is a name, or empty for
/// the first of course_languages() that is present.
std::optional<Submission> find_submission(const std::filesystem::path& folder,
                                          std::string_view language);

/// Compiles the submission if its language requires it and its sources have changed since the last
/// build. The error has the compiler's output, if any.
Status build(const Submission& submission);

}  // namespace ordeal::tools
