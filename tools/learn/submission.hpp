#pragma once
// Finds and builds a student's submission: a directory with one program in a supported language.

#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/learn/sandbox.hpp"

namespace ordeal::tools {

struct CourseLanguage {
  std::string_view name;     ///< e.g. "python"; used by `--language` and starter directories
  std::string_view file;     ///< e.g. "server.py"
  std::string_view library;  ///< support library in the handout, e.g. "node.py"
  /// The build command, run in the submission's directory with the output path appended. Empty if
  /// the language needs no build.
  std::string_view build;
  /// A command that prints the interpreter's real path, or empty if there is no interpreter. The
  /// usual name may be a wrapper script that takes longer to start than everything else combined.
  std::string_view interpreter;
  std::vector<std::string> command;  ///< the node's command, relative to the submission
};

std::span<const CourseLanguage> course_languages();

struct Submission {
  std::filesystem::path folder;
  const CourseLanguage* language = nullptr;
  const Sandbox* sandbox = nullptr;  ///< null if students run their own program
  /// Returns the node command with absolute paths, as a JSON array for a scenario's `nodes.exec`.
  std::string exec() const;
};

/// Returns the submission in `folder`, or nullopt if it has no program in a supported language.
std::optional<Submission> find_submission(const std::filesystem::path& folder);

/// Checks that reading a submission cannot reach any other file, or block. Returns the reason for
/// refusing it if `folder` is a symbolic link, or if it contains at any depth a link that does not
/// resolve inside it, a special file, or an unreadable folder. Returns nullopt otherwise.
std::optional<std::string> reason_to_refuse(const std::filesystem::path& folder);

/// Compiles the submission if its language requires it. Returns the compiler's output or another
/// error message, or an empty string on success.
std::string build(const Submission& submission);

}  // namespace ordeal::tools
