#include "tools/backends/servers/project_files.hpp"

#include <unistd.h>

#include <algorithm>
#include <climits>
#include <fstream>
#include <set>

#include "tools/backends/host/search_path.hpp"
#include "tools/backends/servers/node_files.hpp"
#include "tools/backends/supervisor/launcher.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {
namespace {

void add_entries(const std::filesystem::path& folder, const PathList& hidden, int depth,
                 DotFolders dot_folders, PathList& paths) {
  static const LogPattern tool_folder(
      "^\\.(git.*|hg|svn|.*cache.*|v?env|[tn]ox|hypothesis|idea|vscode|"
      "npm|yarn|gradle|m2|nyc_output)$");
  std::error_code ignored;
  const std::set<std::filesystem::directory_entry> entries(
      std::filesystem::directory_iterator(folder, ignored), std::filesystem::directory_iterator());
  for (const auto& entry : entries) {
    const std::string name = entry.path().filename();
    const bool is_folder = entry.is_directory(ignored) && !entry.is_symlink(ignored);
    const bool is_generated =
        (name.starts_with('.') && (dot_folders == DotFolders::skip || tool_folder.match(name))) ||
        name == "node_modules" || name == "venv" || name == "__pycache__" ||
        std::ranges::count(hidden, entry.path()) != 0;
    if (is_folder ? is_generated || depth == 0 : !is_host_file(entry.path())) continue;
    paths.push_back(entry);
    if (is_folder) add_entries(entry, hidden, depth - 1, dot_folders, paths);
  }
}

std::string head_of_file(const std::filesystem::path& path) {
  constexpr std::uintmax_t kBytesMax = 4 << 20;
  std::error_code ignored;
  std::string text(std::min(kBytesMax, std::filesystem::file_size(path, ignored)), '\0');
  std::ifstream(path, std::ios::binary).read(text.data(), std::ssize(text));
  return text;
}

// Adds the words of `text` that look like components of a path: they have a dot, or are next to a
// slash, or stand alone in quotes.
void add_path_components(const std::string& text, std::set<std::string>& names) {
  constexpr const char* kLetters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.";
  for (std::size_t begin = 0, end = 0; (begin = text.find_first_of(kLetters, end)) != text.npos;) {
    end = std::min(text.find_first_not_of(kLetters, begin), text.size());
    const char before = begin > 0 ? text[begin - 1] : ' ', after = text[end];
    std::string word = text.substr(begin, end - begin);
    if (word.find('.') != word.npos || before == '/' || after == '/' ||
        (before == after && (after == '"' || after == '\'')))
      names.insert(std::move(word));
  }
}

}  // namespace

PathList folder_entries(const std::filesystem::path& root, const std::vector<std::string>& hidden,
                        int depth, DotFolders dot_folders) {
  PathList omitted, paths;
  for (const std::string& path : hidden) omitted.push_back(root / path);
  add_entries(root, omitted, depth, dot_folders, paths);
  return paths;
}

PathList project_entries(const std::filesystem::path& project, DotFolders dot_folders) {
  return folder_entries(project, hidden_paths(project), INT_MAX, dot_folders);
}

PathList input_files(const PathList& entries) {
  static const LogPattern input(
      "\\.(py|[cm]?js|ts|rb|p[lm]|php|lua|sh|go|exs?|beam|java|class|jar|dll|so|sql|"
      "co?nf|cfg|ini|toml|ya?ml|properties|env|lock)$|/package(-lock)?\\.json$"),
      output("\\.(jsonl|log|out|err)$|^(htmlcov|coverage)/"),
      scenario("(^|[\n{])(sim|known_failures):"), sim_call("(sim|SIM)[\"}]* (run|fuzz) "),
      report_name("\\.(xml|json|txt)$"),
      report("<testsuite|\"sim-[a-z]+\"|[0-9] passed, [0-9,]+ failed");
  const std::set<std::filesystem::path> listed(entries.begin(), entries.end());
  PathList inputs, others;
  std::set<std::string> names;
  for (const std::filesystem::path& path : entries) {
    const std::filesystem::path relative = path.lexically_relative(entries.front().parent_path());
    const bool is_executable = ::access(path.c_str(), X_OK) == 0;
    if (!is_host_file(path) || (output.match(relative) && !is_executable)) continue;
    if (!input.match(path) && !is_executable) {
      others.push_back(path);
    } else if (const std::string text = head_of_file(path);
               !path.extension().native().ends_with("ml") || !scenario.match(text)) {
      inputs.push_back(path);
      // The paths in a script that runs `sim` are those of results.
      if (!sim_call.match(text)) add_path_components(text, names);
    }
  }
  std::ranges::copy_if(others, std::back_inserter(inputs), [&](const std::filesystem::path& path) {
    const std::filesystem::path folder = path.parent_path();
    const bool is_named = names.contains(path.filename()) ||
                          (listed.contains(folder) && names.contains(folder.filename()));
    const std::string text = is_named ? head_of_file(path) : "";
    // A report is empty while `sim` is writing it.
    return is_named && !(text.empty() ? report_name.match(path) : report.match(text));
  });
  return inputs;
}

}  // namespace ordeal::tools
