#include "tools/backends/host/search_path.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <map>

#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kSystemPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

bool is_executable(const fs::path& file) {
  std::error_code ignored;
  return fs::is_regular_file(file, ignored) && ::access(file.c_str(), X_OK) == 0;
}

std::vector<fs::directory_entry> entries_of(const fs::path& folder) {
  std::vector<fs::directory_entry> entries;
  std::error_code error;
  for (fs::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    entries.push_back(*entry);
  }
  return entries;
}

// Starts with the system's folders. Files are examined only where names collide, because a PATH may
// include large folders on slow file systems.
class SearchPathBuilder {
 public:
  SearchPathBuilder() {
    for (const std::string& folder : system_) {
      for (const auto& entry : entries_of(folder))
        programs_.try_emplace(entry.path().filename(), entry.path());
    }
  }

  // Makes the programs in `listed` take precedence over all others.
  void prefer(const std::string& listed) {
    std::error_code ignored;
    const auto standard = std::ranges::find_if(
        system_, [&](const std::string& each) { return fs::equivalent(each, listed, ignored); });
    fs::path folder = standard != system_.end() ? fs::path(*standard)
                                                : fs::absolute(listed, ignored).lexically_normal();
    if (!folder.has_filename()) folder = folder.parent_path();
    if (folder.empty() || folder.filename() == "shims") return;
    const std::vector<fs::directory_entry> entries = entries_of(folder);
    // The interpreter of a virtual environment is a link to the system's, but behaves differently.
    bool replaces = fs::exists(folder.parent_path() / "pyvenv.cfg", ignored);
    bool adds = false;
    for (const fs::path& file : entries) {
      const auto known = programs_.find(file.filename());
      if (known == programs_.end()) {
        adds = adds || is_executable(file);
      } else if (!replaces && known->second != file) {
        replaces = !fs::equivalent(known->second, file, ignored) && is_executable(file);
      }
    }
    if (!replaces && !adds) return;
    // At the end, a folder does not lengthen the search for the system's programs.
    std::erase(folders_, folder.string());
    folders_.insert(replaces ? folders_.begin() : folders_.end(), folder);
    for (const fs::path& file : entries) {
      const auto known = programs_.try_emplace(file.filename(), file).first;
      if (replaces) known->second = file;
    }
    if (standard == system_.end()) make_visible(folder, entries);
  }

  SearchPath result() const { return {joined(folders_, ":"), visible_paths_}; }

 private:
  void make_visible(const fs::path& folder, const std::vector<fs::directory_entry>& entries) {
    std::error_code ignored;
    visible_paths_.push_back(folder);
    visible_paths_.push_back(fs::canonical(folder, ignored));
    for (const fs::directory_entry& entry : entries) {
      if (entry.is_symlink(ignored)) visible_paths_.push_back(fs::canonical(entry, ignored));
    }
  }

  const std::vector<std::string> system_ = split_at(kSystemPath, ':');
  std::vector<std::string> folders_ = system_;
  std::map<std::string, fs::path> programs_;  // The file that each name refers to.
  std::vector<std::string> visible_paths_;
};

}  // namespace

const SearchPath& search_path() {
  static const SearchPath path = [] {
    const char* user_path = std::getenv("PATH");
    const std::vector<std::string> folders = split_at(user_path != nullptr ? user_path : "", ':');
    SearchPathBuilder builder;
    for (auto folder = folders.rbegin(); folder != folders.rend(); ++folder)
      builder.prefer(*folder);
    return builder.result();
  }();
  return path;
}

fs::path find_program(const std::string& name, const std::string& folders) {
  if (name.contains('/')) return {};
  for (const std::string& folder : split_at(folders, ':')) {
    if (is_executable(fs::path(folder) / name)) return fs::path(folder) / name;
  }
  return {};
}

}  // namespace ordeal::tools
