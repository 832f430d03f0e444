#include "tools/learn/submission.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "tools/exec/node_folder.hpp"
#include "tools/learn/shell.hpp"
#include "tools/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kOutput = ".server";  // name of the compiled binary

std::string first_line_of(const std::string& command) {
  const ShellResult run = run_in_shell(command);
  return run.succeeded ? run.output.substr(0, run.output.find('\n')) : "";
}

// Follows a link to an interpreter, except in a Python virtual environment. The sandbox exposes the
// folder above the interpreter's `bin`, which for a link in ~/bin would be the home directory.
std::string installed_interpreter(const fs::path& path) {
  std::error_code error;
  if (fs::exists(path.parent_path().parent_path() / "pyvenv.cfg", error)) return path;
  const fs::path target = fs::canonical(path, error);
  return error ? path : target;
}

}  // namespace

std::span<const CourseLanguage> course_languages() {
  static const std::array<CourseLanguage, 2> languages = {
      CourseLanguage{"python",
                     "server.py",
                     "node.py",
                     "",
                     "python3 -c 'import sys; print(sys.executable)'",
                     {"python3", "server.py"}},
      CourseLanguage{"cpp",
                     "server.cpp",
                     "node.hpp",
                     "c++ -std=c++20 -O1 -Wall server.cpp -o",
                     "",
                     {"./.server"}}};
  return languages;
}

std::string Submission::exec() const {
  const fs::path here = sandbox == nullptr ? fs::absolute(folder) : sandbox->mounted_folder(folder);
  std::vector<std::string> words;
  for (const std::string& word : language->command) {
    const bool is_file = word == language->file || fs::path(word).filename() == kOutput;
    words.push_back(is_file ? (here / fs::path(word).filename()).string() : word);
  }
  if (!language->interpreter.empty()) {
    static const std::string path =
        installed_interpreter(first_line_of(std::string(language->interpreter)));
    if (!path.empty()) words.front() = path;
  }
  if (sandbox != nullptr) words = sandbox->wrap_command(words, folder);
  return nlohmann::json(words).dump();
}

std::optional<Submission> find_submission(const fs::path& folder) {
  std::error_code ignored;
  for (const CourseLanguage& language : course_languages()) {
    if (fs::exists(folder / language.file, ignored)) return Submission{folder, &language};
  }
  return std::nullopt;
}

std::optional<std::string> reason_to_refuse(const fs::path& folder) {
  std::error_code error;
  if (fs::is_symlink(folder, error)) return "its folder is a symbolic link";
  const fs::path root = fs::canonical(folder, error);
  std::vector<fs::path> entries;
  if (!error) {
    for (fs::recursive_directory_iterator entry(root, error), end; !error && entry != end;
         entry.increment(error)) {
      entries.push_back(entry->path());
    }
  }
  if (error) return "it cannot be read: " + error.message();
  std::ranges::sort(entries);
  for (const fs::path& entry : entries) {
    const std::string name = entry.lexically_relative(root).string();
    const fs::path target = fs::canonical(entry, error);
    if (error || std::ranges::mismatch(root, target).in1 != root.end()) {
      return name + " is a symbolic link that leaves the submission; submit the file itself";
    }
    if (!fs::is_regular_file(target, error) && !fs::is_directory(target, error)) {
      return name + " is neither a regular file nor a folder; remove it";
    }
  }
  return std::nullopt;
}

// Builds in a fresh directory, so that the grader never writes through a symlink in the submission.
std::string build(const Submission& submission) {
  if (submission.language->build.empty()) return "";
  const NodeFolder made;
  const fs::path& folder = submission.folder;
  const Sandbox* sandbox = submission.sandbox;
  const fs::path seen = sandbox == nullptr ? fs::absolute(folder) : sandbox->mounted_folder(folder);
  std::vector<std::string> words = {"sh", "-c",
                                    "made=$PWD && cd " + shell_quote(seen.string()) + " && " +
                                        std::string(submission.language->build) + " \"$made\"/" +
                                        std::string(kOutput)};
  if (sandbox != nullptr) words = sandbox->wrap_command(words, folder);
  std::string command = "cd " + shell_quote(made.path().string()) + " &&";
  for (const std::string& word : words) command += ' ' + shell_quote(word);
  const ShellResult run = run_in_shell(command + " 2>&1");
  if (!run.succeeded) return run.output + "(" + std::string(submission.language->build) + ")";
  std::error_code error;
  fs::remove(folder / kOutput, error);
  fs::copy_file(made.path() / kOutput, folder / kOutput, error);
  return error ? "the program cannot be put into " + folder.string() + ": " + error.message() : "";
}

}  // namespace ordeal::tools
