#include "tools/backends/supervisor/project_files.hpp"

#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <set>

#include "sim/core/hash.hpp"
#include "tools/backends/host/search_path.hpp"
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
        std::ranges::contains(hidden, entry.path());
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
    if (word.contains('.') || before == '/' || after == '/' ||
        (before == after && (after == '"' || after == '\'')))
      names.insert(std::move(word));
  }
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

// Returns a hash of the scripts of installed packages. Their other files can hold paths of the
// machine.
std::uint64_t hash_dependencies(const std::filesystem::path& root) {
  std::uint64_t sum = 0;  // independent of the order of the entries
  for (const char* folder : {"node_modules", "venv/lib", ".venv/lib"}) {
    std::error_code error;
    for (std::filesystem::recursive_directory_iterator next(root / folder, error), end;
         !error && next != end; next.increment(error)) {
      const std::string name = next->path().filename();
      if (name.starts_with('.') && name != ".pnpm") next.disable_recursion_pending();  // caches
      if ((name.ends_with("js") || name.ends_with(".py")) && is_host_file(next->path()))
        sum += fold_file(sim::hash_bytes(name), next->path());
    }
  }
  return sum;
}

}  // namespace

PathList folder_entries(const std::filesystem::path& root, const std::vector<std::string>& hidden,
                        int depth, DotFolders dot_folders) {
  PathList omitted, paths;
  for (const std::string& path : hidden) omitted.push_back(root / path);
  add_entries(root, omitted, depth, dot_folders, paths);
  return paths;
}

std::uint64_t fold_file(std::uint64_t hash, const std::string& path) {
  constexpr std::streamoff kChunkBytes = 1 << 16;
  constexpr std::streamoff kChunksMax = 1 << 12;
  std::ifstream file(path, std::ios::binary | std::ios::ate);
  const std::streamoff size = file.tellg();
  const std::streamoff stride = std::max(kChunkBytes, size / kChunksMax);
  if (stride > kChunkBytes) hash = sim::fold(hash, static_cast<std::uint64_t>(size));
  std::string chunk(kChunkBytes, '\0');
  for (std::streamoff at = 0; at < size && file; at += stride) {
    const auto count = file.seekg(at).read(chunk.data(), kChunkBytes).gcount();
    hash = sim::fold(hash, sim::hash_bytes({chunk.data(), static_cast<std::size_t>(count)}));
  }
  return hash;
}

std::uint64_t hash_sources(const std::filesystem::path& root, const PathList& entries) {
  std::uint64_t hash = root.empty() ? 0 : hash_dependencies(root);
  for (const std::filesystem::path& path : input_files(entries))
    hash = fold_file(sim::fold(hash, sim::hash_bytes(path.filename().native())), path);
  return hash;
}

std::string find_source_root(const std::vector<std::string>& files,
                             const std::filesystem::path& folder) {
  for (const std::filesystem::path& root : {folder / ".", folder / ".."}) {
    const auto is_inside = [&](const std::string& file) {
      return !relative_file(file, root).starts_with("../");
    };
    if (std::ranges::any_of(files, is_inside)) return relative_path(root, ".");
  }
  return relative_path(std::filesystem::path(files.front()).parent_path() / ".", ".");
}

std::uint64_t hash_libraries(const std::filesystem::path& root) {
  static const LogPattern library("\\.so(\\.[0-9]+)*$");
  std::uint64_t hash = 0;
  for (const std::filesystem::path& path : folder_entries(root, {"runs"}, 3, DotFolders::list)) {
    if (library.match(path) && is_host_file(path)) hash = fold_file(hash, path);
  }
  return hash;
}

std::uint64_t hash_source_root(const std::filesystem::path& root) {
  return hash_sources(root, folder_entries(root, {"runs"}, 3, DotFolders::list));
}

}  // namespace ordeal::tools
