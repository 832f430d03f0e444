#include "tools/backends/servers/compiled_source.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "tools/backends/servers/command_programs.hpp"
#include "tools/backends/servers/script_expressions.hpp"
#include "tools/backends/supervisor/shell_utilities.hpp"
#include "tools/core/scenario/parsers.hpp"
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

// Adds the headers that `main` includes, even indirectly, with their implementations. Also adds the
// files of its package, and its neighbors that print `FAIL:` lines.
std::string with_used_files(const Path& main, const Sources& sources) {
  std::string text = sources.at(main);
  std::set<Path> used;
  for (std::size_t count = SIZE_MAX; count != used.size();) {
    count = used.size();
    for (const auto& [path, other] : sources) {
      const std::string stem = path.stem(), type = path.extension();
      const bool is_included = text.contains('"' + stem + ".h") || text.contains('/' + stem + ".h");
      const bool is_neighbor = path.parent_path() == main.parent_path() &&
                               (contains({".go", ".rs", ".java"}, type) ||
                                (!type.starts_with(".h") && other.contains("FAIL")));
      if ((is_included || is_neighbor) && !used.contains(path) && !has_main(other)) {
        used.insert(path);
        text.insert(0, other + '\n');
      }
    }
  }
  return text;
}

std::string without_comments(const std::string& text) {
  std::string code;
  for (std::size_t i = 0, end = 0; i < text.size(); i = end) {
    end = i + 1;
    if (text.compare(i, 2, "//") == 0) {
      end = std::min(text.find('\n', i), text.size());
    } else if (text.compare(i, 2, "/*") == 0) {
      end = std::min(text.find("*/", i + 2), text.size()) + 2;
    } else {
      const bool is_quote = text[i] == '"' || text[i] == '\'';
      while (is_quote && end < text.size() && text[end] != text[i] && text[end] != '\n')
        end += text[end] == '\\' ? 2 : 1;
      end += std::size_t{is_quote};
      code += text.substr(i, end - i);
    }
  }
  return code;
}

std::string normalized(const std::string& source) {
  static const LogPattern continuation("\\\\\r?\n"), brace("[\r\n]+[ \t]*\\{"),
      macro("^ *# *define +([A-Za-z_][A-Za-z0-9_]*\\([^)]*\\))(.*)"), quoting(" #");
  std::string text;
  for (const std::string& line :
       split_at(continuation.replace_all(without_comments(source), " "), '\n')) {
    const std::vector<std::string> parts = macro.groups(line);
    text += (parts.empty() ? line : parts[1] + " { " + quoting.replace_all(parts[2], " ") + " }") +
            '\n';
  }
  return brace.replace_all(text, " {");
}

std::string executable_of(const sim::process::ExecutedProgram& program,
                          const FileReader& read_file) {
  const std::string name = program.arguments.empty() ? "" : program.arguments.front();
  Path working_folder = ".";
  std::vector<std::string> folders = {"."};
  for (const std::string& variable : program.environment) {
    if (variable.starts_with("PWD=")) working_folder = variable.substr(4);
    if (variable.starts_with("PATH=") && !name.contains('/'))
      folders = split_at(variable.substr(5), ':');
  }
  for (const std::string& folder : folders) {
    if (auto contents = read_file(working_folder / folder / name)) return *contents;
  }
  return read_file(name).value_or("");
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
