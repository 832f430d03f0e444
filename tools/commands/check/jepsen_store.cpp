#include "tools/commands/check/jepsen_store.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <limits>
#include <optional>
#include <string_view>

namespace ordeal::tools {
namespace {

struct JepsenFile {
  std::string_view name;
  std::string_view format = {};
};

// In order of preference. The files without a format cannot be read; they are listed so that a run
// that has nothing else is reported with the reason, not skipped.
constexpr JepsenFile kJepsenFiles[] = {{"history.edn", "jepsen-edn"},
                                       {"history.json", "jepsen-json"},
                                       {"history.txt", "jepsen-log"},
                                       {"jepsen.log", "jepsen-log"},
                                       {"history.edn.gz"},
                                       {"test.jepsen"},
                                       {"test.fressian"},
                                       {"results.edn"}};

bool is_named_like_link(const CheckInput& run) {
  const std::filesystem::path name = std::filesystem::path(run.name).parent_path().filename();
  return name == "latest" || name == "current";
}

// Returns true if a file in a run's folder may be a history that Jepsen did not write.
bool may_be_other_history(const std::filesystem::path& file) {
  const std::filesystem::path stem = file.stem();
  const std::filesystem::path extension = file.extension();
  return (extension == ".edn" || extension == ".json" || extension == ".jsonl") &&
         stem != "history" && stem != "results" && stem != "test";
}

bool have_same_bytes(const std::string& a, const std::string& b) {
  std::error_code ignored;
  if (std::filesystem::equivalent(a, b, ignored)) return true;
  if (std::filesystem::file_size(a, ignored) != std::filesystem::file_size(b, ignored))
    return false;
  std::ifstream first(a, std::ios::binary);
  std::ifstream second(b, std::ios::binary);
  using Bytes = std::istreambuf_iterator<char>;
  return first && second && std::equal(Bytes(first), Bytes(), Bytes(second), Bytes());
}

// Returns the file to read if the folder is that of one run, which has at least two of Jepsen's
// files. Of the copies of the history it prefers one that is not empty, then one in `format`.
std::optional<std::filesystem::path> history_of_jepsen_run(const std::filesystem::path& folder,
                                                           const std::string& format) {
  std::error_code ignored;
  std::vector<JepsenFile> present;
  for (const JepsenFile& file : kJepsenFiles) {
    if (std::filesystem::is_regular_file(folder / file.name, ignored)) present.push_back(file);
  }
  if (present.size() < 2) return std::nullopt;
  const auto rank = [&](const JepsenFile& file) {
    return std::pair(std::filesystem::is_empty(folder / file.name, ignored),
                     !format.empty() && file.format != format);
  };
  return folder / std::ranges::min_element(present, {}, rank)->name;
}

}  // namespace

std::vector<std::filesystem::path> files_outside_jepsen_runs(const std::string& folder,
                                                             const std::string& format,
                                                             std::vector<CheckInput>& runs) {
  // The entries deeper than `run_depth` belong to a run: its results, plots and node logs.
  constexpr int kNoRun = std::numeric_limits<int>::max();
  int run_depth = kNoRun;
  const auto add_if_run = [&](const std::filesystem::path& place, int depth) {
    const auto history = history_of_jepsen_run(place, format);
    if (!history) return;
    runs.push_back({.name = history->string(), .is_discovered = depth >= 0, .is_jepsen_run = true});
    run_depth = std::min(run_depth, depth);
  };
  add_if_run(folder, -1);
  std::vector<std::filesystem::path> files;
  std::error_code failure;
  for (std::filesystem::recursive_directory_iterator at(folder, failure), end;
       !failure && at != end; at.increment(failure)) {
    const std::filesystem::path& path = at->path();
    if (at.depth() <= run_depth) run_depth = kNoRun;
    const bool is_in_run = run_depth != kNoRun;
    std::error_code ignored;  // a dangling link, such as `current`, must not end the walk
    if (is_in_run && path.filename() == "independent") {
      at.disable_recursion_pending();  // copies of the run's history, split by key
    } else if (at->is_directory(ignored)) {
      add_if_run(path, at.depth());
    } else if (at->is_regular_file(ignored) && path.filename() != "results.edn") {
      const bool is_beside_run = is_in_run && at.depth() == run_depth + 1;
      if (!is_in_run || (is_beside_run && may_be_other_history(path))) files.push_back(path);
    }
  }
  return files;
}

void remove_linked_jepsen_runs(std::vector<CheckInput>& inputs) {
  for (auto run = inputs.begin(); run != inputs.end();) {
    const auto is_same_run = [&](const CheckInput& other) {
      return &other != &*run && other.is_jepsen_run && have_same_bytes(run->name, other.name);
    };
    const bool is_duplicate =
        run->is_jepsen_run && is_named_like_link(*run) && std::ranges::any_of(inputs, is_same_run);
    run = is_duplicate ? inputs.erase(run) : run + 1;
  }
}

}  // namespace ordeal::tools
