#include "tools/backends/servers/compiled_source.hpp"

#include <algorithm>
#include <filesystem>
#include <map>

#include "tools/backends/servers/command_programs.hpp"
#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Path = std::filesystem::path;
using Sources = std::map<Path, std::string>;

// Reads the folders breadth first.
Sources read_sources(const FileReader& read_file, const FolderLister& list_folder) {
  constexpr std::size_t kFoldersMax = 2'000;
  static const LogPattern source("\\.([ch](pp|xx)?|cc|hh|go|rs|java)$"),
      foreign("^(\\..*|node_modules|vendor|third_party|_deps|venv|target|CMakeFiles)$");
  Sources sources;
  std::vector<Path> folders = {"."};
  for (std::size_t i = 0; i < std::min(folders.size(), kFoldersMax); ++i) {
    for (const sim::process::ListedFile& entry : list_folder(folders[i])) {
      const Path path = folders[i] / entry.name;
      if (entry.is_folder && !foreign.match(entry.name)) folders.push_back(path);
      if (!entry.is_folder && source.match(entry.name))
        sources[path] = read_file(path).value_or("");
    }
  }
  return sources;
}

bool has_main(const std::string& text) {
  static const LogPattern definition("(^|\n)[a-z ]*[ \n]main *\\(");
  return text.contains("main") && definition.match(text);
}

// Adds the headers that `main` includes with their implementations, or the files of its package.
std::string with_used_files(const Path& main, const Sources& sources) {
  const std::string& own = sources.at(main);
  std::string text;
  for (const auto& [path, other] : sources) {
    const std::string stem = path.stem();
    const bool is_included = own.contains('"' + stem + ".h") || own.contains('/' + stem + ".h");
    const bool is_in_package = path.parent_path() == main.parent_path() &&
                               contains({".go", ".rs", ".java"}, path.extension().string());
    if ((is_included || is_in_package) && !has_main(other)) text += other + '\n';
  }
  return text + own;
}

std::string without_block_comments(std::string text) {
  for (std::size_t at = 0; (at = text.find("/*", at)) != text.npos; ++at) {
    const std::size_t line = text.rfind('\n', at) + 1;
    const bool is_quoted = std::ranges::count(text.substr(line, at - line), '"') % 2 == 1;
    if (!is_quoted) text.replace(at, std::min(text.find("*/", at), text.size()) + 2 - at, " ");
  }
  return text;
}

std::string normalized(const std::string& source) {
  static const LogPattern continuation("\\\\\r?\n"), brace("[\r\n]+[ \t]*\\{"),
      macro("^ *# *define +([A-Za-z_][A-Za-z0-9_]*\\([^)]*\\))(.*)"), quoting(" #");
  std::string text;
  for (const std::string& line :
       split_at(continuation.replace_all(without_block_comments(source), " "), '\n')) {
    const std::vector<std::string> parts = macro.groups(line);
    text += (parts.empty() ? line : parts[1] + " { " + quoting.replace_all(parts[2], " ") + " }") +
            '\n';
  }
  return brace.replace_all(text, " {");
}

std::string executable_of(const sim::process::ExecutedProgram& program,
                          const FileReader& read_file) {
  if (program.arguments.empty() || !program.arguments.front().contains('/')) return "";
  Path folder = ".";
  for (const std::string& variable : program.environment) {
    if (variable.starts_with("PWD=")) folder = variable.substr(4);
  }
  const std::string& path = program.arguments.front();
  return read_file(folder / path).or_else([&] { return read_file(path); }).value_or("");
}

}  // namespace

CompiledSource find_compiled_source(const sim::process::ExecutedProgram& program,
                                    const std::string& line, const FileReader& read_file,
                                    const FolderLister& list_folder) {
  if (is_shell_utility(program.name) || runs_scripts(program.name) ||
      !script_texts(program, {}, read_file).empty())
    return {};
  const std::string executable = executable_of(program, read_file);
  const bool has_message = has_failure_message(executable, line);
  if (!has_message && program.name != "java") return {};
  const Sources sources = read_sources(read_file, list_folder);
  std::map<int, std::vector<std::string>> by_similarity;
  for (const auto& [path, own] : sources) {
    const std::string text = has_main(own) ? with_used_files(path, sources) : "";
    if (!has_failure_message(text, line)) continue;
    const std::string command = joined(program.arguments, " "), name = path.filename();
    const bool is_named =
        has_word(command, path.stem()) || path.parent_path().filename() == program.name;
    const bool is_in_symbols =
        executable.contains('\0' + name + '\0') || executable.contains('/' + name);
    by_similarity[int{is_named} + int{is_in_symbols}].push_back(normalized(text));
  }
  if (by_similarity.empty()) return {.is_missing = has_message};
  return {by_similarity.rbegin()->second};
}

}  // namespace ordeal::tools
