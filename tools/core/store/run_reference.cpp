#include "tools/core/store/run_reference.hpp"

#include <algorithm>
#include <system_error>
#include <utility>
#include <vector>

#include "tools/core/scenario/find_scenario.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/support/suggest.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

bool is_run(const fs::path& folder) {
  std::error_code ignored;
  return fs::is_regular_file(folder / "run.json", ignored);
}

// Follows the link to the latest run, so that a printed path stays valid after the next run.
fs::path permanent_path(const fs::path& folder) {
  const fs::path link = folder.has_filename() ? folder : folder.parent_path();
  std::error_code error;
  const fs::path target = fs::read_symlink(link, error);
  return error ? folder : link.parent_path() / target;
}

std::vector<std::string> names_in(const fs::path& folder) {
  std::vector<std::string> names;
  std::error_code ignored;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, ignored)) {
    if (entry.is_directory(ignored)) names.push_back(entry.path().filename().string());
  }
  return names;
}

// Returns the smallest seed with a stored run in a scenario's directory, or an empty string if
// there is none.
std::string first_seed_in(const fs::path& folder) {
  std::vector<std::string> seeds = names_in(folder);
  std::erase_if(seeds, [&](const std::string& name) { return !is_run(folder / name); });
  const auto first = std::min_element(seeds.begin(), seeds.end(), [](const auto& a, const auto& b) {
    return std::pair(a.size(), a) < std::pair(b.size(), b);
  });
  return first == seeds.end() ? "" : *first;
}

// Counts the stored runs that have the same seed but possibly different arguments, such as 17 and
// 17-5be0c1d2.
std::size_t count_matching_runs(const fs::path& folder) {
  const std::string begin = folder.filename().string() + '-';
  const std::vector<std::string> names = names_in(folder.parent_path());
  const auto others = std::ranges::count_if(
      names, [&](const std::string& name) { return name.starts_with(begin); });
  return 1 + static_cast<std::size_t>(others);
}

// Returns the error message for a reference that is neither a run nor a file, with a suggestion for
// input such as "quiet_cluster" or "runs/quiet_cluster".
std::string no_reference(const std::string& text, const fs::path& runs) {
  std::string meant;
  if (const std::string seed = first_seed_in(text); !seed.empty()) {
    meant = (fs::path(text) / seed).string();
  } else if (const std::string kept = first_seed_in(scenario_folder(runs, text)); !kept.empty()) {
    meant = text + '@' + kept;
  } else if (const std::string near = synonym_or_nearest(text, names_in(runs)); !near.empty()) {
    meant = near + '@' + first_seed_in(runs / near);
  }
  if (!meant.empty()) return text + " names no run" + did_you_mean(meant);
  return "there is no run or scenario " + text + "; a run is named SCENARIO@SEED, or @last";
}

std::string not_kept(const std::string& name, std::uint64_t seed, const fs::path& runs,
                     const std::vector<std::string>& shared) {
  std::string near = synonym_or_nearest(name, names_in(runs));
  if (near.empty()) near = suggest_scenario(name, shared);
  const bool has_scenario = !names_in(scenario_folder(runs, name)).empty();
  std::string text =
      "no run of " + name + " with seed " + std::to_string(seed) + " is kept in " + runs.string();
  if (has_scenario) return text + "; " + sim_command("run") + " makes one";
  return text + did_you_mean(near.empty() ? near : near + '@' + std::to_string(seed));
}

// Returns the folder of the stored run NAME@TAIL, or an empty path. FILE@SEED-HASH is resolved
// here. For FILE@SEED the result is empty, and the caller finds the run by the file's contents.
fs::path stored_run(const fs::path& runs, std::string name, const std::string& tail, bool is_seed) {
  if (name != folder_name(name)) {
    if (is_seed) return {};
    name = fs::path(name).stem().string();
  }
  const fs::path folder = scenario_folder(runs, name) / folder_name(tail);
  return !tail.empty() && is_run(folder) ? folder : fs::path();
}

}  // namespace

Result<RunReference> find_reference(const std::string& text, const fs::path& runs,
                                    const std::vector<std::string>& shared) {
  const auto no_run = [](const std::string& message) {
    return Error{ExitCode::not_found, message, "RUN001"};
  };
  if (text.empty())
    return no_run("the name of a run is empty; a run is named SCENARIO@SEED, or @last");
  if (text == "@last") {
    if (is_run(runs / kLatestLink)) return RunReference{permanent_path(runs / kLatestLink), "", {}};
    std::error_code not_a_link;
    const fs::path unsaved = fs::read_symlink(runs / kLatestLink, not_a_link);
    if (unsaved.is_absolute()) return find_reference(unsaved, runs, shared);
    return no_run("no run is kept in " + runs.string() + " yet");
  }
  if (is_run(text)) return RunReference{permanent_path(text), "", {}};
  if (!find_scenario(text, shared).empty()) return RunReference{{}, text, {}};
  const std::size_t at = text.rfind('@');
  if (at == std::string::npos) return no_run(no_reference(text, runs));
  const std::string name = text.substr(0, at);
  if (name.empty())
    return no_run(text + " names no scenario; a run is named SCENARIO@SEED, or @last");
  // The part after '@' is the directory name: the seed, plus a hash if several runs share that seed
  // (raft@17-5be0c1d2).
  const std::string tail = text.substr(at + 1);
  std::uint64_t seed = 0;
  const bool is_seed = parse_unsigned(tail, seed);
  if (const fs::path folder = stored_run(runs, name, tail, is_seed); !folder.empty()) {
    return RunReference{folder, "", {}, count_matching_runs(folder)};
  }
  if (!is_seed) return no_run("the text after the @ in " + text + " is not a seed");
  if (!find_scenario(name, shared).empty()) return RunReference{{}, name, seed};
  return no_run(not_kept(name, seed, runs, shared));
}

}  // namespace ordeal::tools
