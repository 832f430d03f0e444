#include "tools/course/learn/submission.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "sim/core/hash.hpp"
#include "tools/backends/host/node_folder.hpp"
#include "tools/backends/host/search_path.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/text.hpp"
#include "tools/course/learn/shell.hpp"
#include "tools/course/learn/submitted_files.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kOutput = ".server";  // name of the compiled binary
constexpr const char* kDependencyFile = ".server.d";

// Returns a Makefile rule that lists the sources, from which `sim run` detects a stale binary,
// followed by a hash of the sources and the build command.
std::string dependency_rule(const Submission& submission) {
  std::string rule = std::string(kOutput) + ':';
  std::uint64_t hash = sim::hash_bytes(submission.language->build);
  for (const fs::path& source : submission.sources()) {
    rule += ' ';
    for (const char c : source.string()) rule += c == ' ' ? "\\ " : std::string(1, c);
    hash = sim::fold(hash, sim::hash_bytes(read_file_or_empty(submission.folder / source)));
  }
  return rule + "\n# " + std::to_string(hash) + '\n';
}

// Compiles into `made`, because a sandboxed compiler cannot write to the submission.
ShellResult compile(const Submission& submission, const fs::path& made) {
  const fs::path& folder = submission.folder;
  const Sandbox* sandbox = submission.sandbox;
  const fs::path seen = sandbox == nullptr ? fs::absolute(folder) : sandbox->mounted_folder(folder);
  std::vector<std::string> words = {
      // Go needs a home directory for its cache
      "sh", "-c",
      R"(export HOME="${HOME:-$PWD}" && output=$PWD/)" + std::string(kOutput) + " && cd " +
          shell_quote(seen.string()) + " && " + submission.language->build};
  if (sandbox != nullptr) words = sandbox->wrap_command(words, folder);
  return run_in_shell("cd " + shell_quote(made.string()) + " && " +
                      joined(words, " ", shell_quote) + " </dev/null 2>&1");
}

}  // namespace

fs::path CourseLanguage::starter_of(const Exercise& exercise) const {
  return exercise.folder / "start" / name;
}

fs::path CourseLanguage::library_of(const Exercise& exercise) const {
  return exercise.folder.parent_path().parent_path() / "templates" / name / library;
}

Result<fs::path> CourseLanguage::find_tool() const {
  const fs::path found = find_program(tool, search_path().text);
  if (found.is_absolute()) return found;
  return Error{ExitCode::not_found,
               file + " needs the program " + tool + ", which is not on PATH; install it"};
}

std::span<const CourseLanguage> course_languages() {
  static const std::array languages = {
      CourseLanguage{
          "python", "server.py", "node.py", {".py"}, "python3", "", {"python3", "server.py"}},
      CourseLanguage{"cpp",
                     "server.cpp",
                     "node.hpp",
                     {".cpp", ".hpp", ".h"},
                     "c++",
                     // A sandbox may hide the shared libraries of the compiler.
                     "c++ -std=c++23 -O1 -Wall -pthread -static-libstdc++ -static-libgcc "
                     R"(server.cpp -o "$output")",
                     {"./.server"}},
      CourseLanguage{"go",
                     "server.go",
                     "node.go",
                     {".go", ".mod"},
                     "go",
                     R"(CGO_ENABLED=0 GOPROXY=off GOTOOLCHAIN=local go build -o "$output" ./*.go)",
                     {"./.server"}}};
  return languages;
}

const CourseLanguage* find_course_language(std::string_view name) {
  const auto found = std::ranges::find(course_languages(), name, &CourseLanguage::name);
  return found == course_languages().end() ? nullptr : &*found;
}

std::vector<std::string> Submission::sets() const {
  const fs::path here = sandbox == nullptr ? fs::absolute(folder) : sandbox->mounted_folder(folder);
  std::vector<std::string> words;
  for (const std::string& word : language->command) {
    if (word != language->tool) {
      words.push_back((here / word).lexically_normal());
    } else if (sandbox != nullptr) {
      words.push_back(sandbox->tool());
    } else {
      const Result<fs::path> tool = language->find_tool();
      words.push_back(tool.ok() ? tool->string() : word);
    }
  }
  if (sandbox != nullptr && !is_traced) words = sandbox->wrap_command(words, folder);
  // In lockstep mode a program cannot use real time, so machine load cannot affect the result.
  return {"nodes.exec=" + nlohmann::json(words).dump(),
          is_traced ? "nodes.settings.time=traced" : "nodes.settings.time=lockstep"};
}

std::vector<fs::path> Submission::sources() const {
  std::vector<fs::path> files = submitted_files(folder);
  std::erase_if(files, [&](const fs::path& file) {
    return !std::ranges::contains(language->extensions, file.extension().string());
  });
  return files;
}

std::optional<Submission> find_submission(const fs::path& folder, std::string_view language) {
  std::error_code ignored;
  for (const CourseLanguage& each : course_languages()) {
    if (!language.empty() && each.name != language) continue;
    if (fs::is_regular_file(folder / each.file, ignored)) return Submission{folder, &each};
  }
  return std::nullopt;
}

Status build(const Submission& submission) {
  if (submission.language->build.empty()) return {};
  const fs::path program = submission.folder / kOutput;
  const fs::path dependencies = submission.folder / kDependencyFile;
  const std::string rule = dependency_rule(submission);
  std::error_code error;
  if (read_file_or_empty(dependencies) == rule) {
    // A source that was saved again without a change must not make the program look stale.
    fs::last_write_time(program, fs::file_time_type::clock::now(), error);
    if (!error) return {};
  }
  const NodeFolder made;
  const ShellResult run = compile(submission, made.path());
  if (!run.succeeded)
    return Error{ExitCode::violation, run.output + '(' + submission.language->build + ')'};
  fs::remove(program, error);
  fs::copy_file(made.path() / kOutput, program, error);
  if (!error) fs::permissions(program, fs::perms{0755}, error);
  if (!error) return write_file_atomically(dependencies, rule);
  return Error{ExitCode::output_lost, "the program cannot be put into " +
                                          submission.folder.string() + ": " + error.message()};
}

}  // namespace ordeal::tools
