#pragma once
// What a student hands in: a folder with one program, in one of the languages that the course has.

#include <filesystem>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/learn/sandbox.hpp"

namespace ordeal::tools {

struct CourseLanguage {
  std::string_view name;     ///< "python", as --language and the folders of beginnings say it
  std::string_view file;     ///< "server.py"
  std::string_view library;  ///< "node.py", which begins beside it
  /// What makes a program of it, in its folder, up to the name of that program; empty for a
  /// language that needs nothing made.
  std::string_view build;
  /// What prints the interpreter's own path: its name may be that of a script that looks for it,
  /// which takes longer than all the rest. Empty: there is none.
  std::string_view interpreter;
  std::vector<std::string> command;  ///< what a node runs, in that folder
};

std::span<const CourseLanguage> course_languages();

struct Submission {
  std::filesystem::path folder;
  const CourseLanguage* language = nullptr;
  const Sandbox* sandbox = nullptr;  ///< null: whose program it is runs it
  /// The command with whole paths, as scenarios take it.
  std::string exec() const;
};

/// The program in that folder; nullopt where there is none that the course knows.
std::optional<Submission> find_submission(const std::filesystem::path& folder);

/// Checks that reading a submission cannot reach any other file, or block. Returns the reason for
/// refusing it if `folder` is a symbolic link, or if it contains at any depth a link that does not
/// resolve inside it, a special file, or an unreadable folder. Returns nullopt otherwise.
std::optional<std::string> reason_to_refuse(const std::filesystem::path& folder);

/// Makes the program where its language asks for it. Empty, or what the compiler said.
std::string build(const Submission& submission);

}  // namespace ordeal::tools
