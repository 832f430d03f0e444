#include "tools/core/scenario/find_scenario.hpp"

#include <algorithm>
#include <set>
#include <system_error>

#include "tools/core/scenario/failure_key.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/suggest.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

constexpr const char* kEnding = ".yaml";
constexpr const char* kOtherEnding = ".yml";
constexpr const char* kHere = "scenarios";

// Returns `path`, or else `path` + ".yaml", if that file exists. Otherwise returns an empty path.
fs::path file_at(const fs::path& path) {
  std::error_code ignored;
  if (fs::is_regular_file(path, ignored)) return path;
  const fs::path with_ending = path.string() + kEnding;
  return fs::is_regular_file(with_ending, ignored) ? with_ending : fs::path();
}

// A saved run has a copy of its scenario, which still fails after that has been fixed.
bool is_saved_run(const fs::path& folder) {
  std::error_code ignored;
  return fs::exists(folder / "run.json", ignored) && fs::exists(folder / "scenario.yaml", ignored);
}

}  // namespace

fs::path find_scenario(const std::string& name, const std::vector<std::string>& folders) {
  if (name.empty()) return {};
  if (const fs::path here = file_at(name); !here.empty()) return here;
  if (fs::path(name).is_absolute()) return {};
  for (const fs::path folder : folders) {
    for (const fs::path& path : {folder / kHere / name, folder / name}) {
      if (const fs::path found = file_at(path); !found.empty()) return found;
    }
  }
  return {};
}

bool is_scenario_folder(const std::string& name, const std::vector<std::string>& folders) {
  std::error_code ignored;
  const auto is_there = [&](const fs::path& folder) {
    return fs::is_directory(folder / kHere / name, ignored);
  };
  return !name.empty() && (is_there(".") || std::ranges::any_of(folders, is_there));
}

bool is_scenario_file(const fs::path& file) {
  std::error_code ignored;
  const bool is_yaml = file.extension() == kEnding || file.extension() == kOtherEnding;
  if (!is_yaml || !fs::is_regular_file(file, ignored)) return false;
  const std::string text = '\n' + read_file_or_empty(file);
  const auto has = [&](const char* key) { return text.contains(key); };
  return has("\nsim:") || (has("\n{") && (has("sim: 1") || has("\"sim\":")));  // Or in flow style.
}

std::vector<fs::path> list_scenario_files(const fs::path& folder) {
  std::vector<fs::path> files, roots = {folder};
  std::set<fs::path> seen;
  std::error_code ignored;
  for (std::size_t next = 0; next < roots.size(); ++next) {
    if (!seen.insert(fs::canonical(roots[next], ignored)).second) continue;
    std::set<fs::path> links;
    for (fs::recursive_directory_iterator each(roots[next], ignored), end; each != end; ++each) {
      const fs::path& path = each->path();
      if (!each->is_directory(ignored)) {
        // A link may lead to an application, which has other YAML files.
        const bool is_own_yaml = next == 0 && path.extension() == kEnding;
        if (is_own_yaml ? path.filename() != kKnownFailuresFile : is_scenario_file(path))
          files.push_back(path);
      } else if (is_saved_run(path)) {
        each.disable_recursion_pending();
      } else if (!each->is_symlink(ignored)) {
        if (!seen.insert(fs::canonical(path, ignored)).second) each.disable_recursion_pending();
      } else if (fs::relative(folder, path, ignored).native().starts_with("..")) {
        links.insert(path);  // The target does not contain `folder` itself.
      }
    }
    roots.insert(roots.end(), links.begin(), links.end());
  }
  std::sort(files.begin(), files.end());
  return files;
}

std::string scenario_name_of(const fs::path& file, const fs::path& scenarios) {
  return file.lexically_relative(scenarios).replace_extension().string();
}

std::string suggest_scenario(const std::string& name, const std::vector<std::string>& folders) {
  std::vector<std::string> stems;
  std::vector<std::string> names;
  const auto offer = [&](const fs::path& file, std::string called) {
    stems.push_back(file.stem().string());
    names.push_back(std::move(called));
  };
  const fs::path beside = fs::path(name).parent_path();
  std::vector<fs::path> neighbours;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(beside.empty() ? "." : beside, ignored)) {
    if (entry.path().extension() == kEnding) neighbours.push_back(entry.path());
  }
  std::sort(neighbours.begin(), neighbours.end());
  for (const fs::path& file : neighbours) offer(file, file.lexically_normal());
  // Several protocols have scenarios of the same name, so prefer the folder that was named.
  const auto by_folder = [&](std::vector<fs::path> files) {
    std::stable_partition(files.begin(), files.end(), [&](const fs::path& file) {
      return file.parent_path().filename() == beside.filename();
    });
    return files;
  };
  for (const fs::path& file : by_folder(list_scenario_files(kHere))) offer(file, file);
  for (const fs::path folder : folders) {
    const fs::path scenarios = folder / kHere;
    for (const fs::path& file : by_folder(list_scenario_files(scenarios)))
      offer(file, scenario_name_of(file, scenarios));
  }
  const fs::path meant(name);
  const std::string stem =
      (meant.extension() == kEnding ? meant.stem() : meant.filename()).string();
  auto found = std::find(stems.begin(), stems.end(), stem);
  if (found == stems.end()) {
    found = std::find(stems.begin(), stems.end(), synonym_or_nearest(stem, stems));
  }
  return found == stems.end() ? "" : names[static_cast<std::size_t>(found - stems.begin())];
}

}  // namespace ordeal::tools
