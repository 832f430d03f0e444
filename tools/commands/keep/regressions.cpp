#include "tools/commands/keep/regressions.hpp"

#include <algorithm>
#include <system_error>
#include <utility>

#include "tools/core/scenario/brief.hpp"
#include "tools/core/scenario/find_scenario.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Returns text that identifies the run, ignoring its name, description and measurements.
std::string run_alone(Scenario scenario) {
  scenario.name = "run";
  scenario.about.clear();
  scenario.known_failures.clear();
  scenario.guards->site.clear();
  scenario.guards->site_source.clear();
  scenario.guards->rules = 0;
  scenario.guards->test = {};
  scenario.guards->others.clear();
  scenario.guards->reached.clear();
  scenario.guards->runs = 1;
  scenario.guards->rate = {};
  scenario.guards->original.reset();
  scenario.guards->source.clear();
  scenario.guards->source_keys.clear();
  scenario.guards->idle_faults.clear();
  scenario.guards->names = {};
  scenario.guards->held.clear();
  return resolved_text(scenario);
}

// Returns an unused name: "raft_stale_read", then "raft_stale_read_2", and so on.
std::string free_name(const fs::path& folder, const std::string& name) {
  std::error_code ignored;
  for (int number = 1;; ++number) {
    const std::string numbered = number == 1 ? name : name + '_' + std::to_string(number);
    if (!fs::exists(folder / (numbered + ".yaml"), ignored)) return numbered;
  }
}

// Removes the entries that the scenario in `file` also gets from a shared file, because a copy
// would outlive their removal there. Returns true if there were any.
bool drop_shared_known_failures(const fs::path& file, const protocols::ProtocolSpec& spec,
                                std::vector<KnownFailure>& entries) {
  const std::optional<Scenario> loaded =
      entries.empty() ? std::nullopt : reload_scenario(file, spec);
  return loaded &&
         0 != std::erase_if(entries, [&](const KnownFailure& copy) {
           return std::ranges::any_of(loaded->known_failures, [&](const KnownFailure& known) {
             return known.location.file != loaded->location.file && known.pattern == copy.pattern &&
                    known.needs == copy.needs;
           });
         });
}

std::string comment(const std::string& text) {
  constexpr std::size_t kColumns = 98;
  std::string out;
  for (const std::string& line : wrapped(text, kColumns)) out += "# " + line + '\n';
  return out;
}

Result<SavedRegression> write_with_head(const fs::path& file, const std::string& head,
                                        Scenario regression, const protocols::ProtocolSpec& spec) {
  relocate(regression, file.parent_path());
  const auto write = [&] {
    return write_file_atomically(file, head + brief_text(regression, spec));
  };
  ORDEAL_TRY(write());
  if (drop_shared_known_failures(file, spec, regression.known_failures)) ORDEAL_TRY(write());
  return SavedRegression{file};
}

}  // namespace

Result<SavedRegression> save_regression(const fs::path& folder, Scenario regression,
                                        const std::string& since,
                                        const protocols::ProtocolSpec& spec) {
  const std::string wanted = run_alone(regression);
  for (const fs::path& file : list_scenario_files(folder)) {
    const std::optional<Scenario> loaded = reload_scenario(file, spec);
    if (loaded && loaded->guards && !loaded->is_repaired && loaded->guards->original &&
        run_alone(*loaded) == wanted)
      return SavedRegression{file, true};
  }
  std::error_code error;
  fs::create_directories(folder, error);
  regression.name = free_name(folder, folder_name(regression.name));
  const fs::path file = folder / (regression.name + ".yaml");
  const std::string head = comment(std::exchange(regression.about, "")) + comment(since) +
                           comment("Run it: " + sim_command("run " + shell_quote(file)));
  return write_with_head(file, head, std::move(regression), spec);
}

Result<SavedRegression> rewrite_regression(const fs::path& file, Scenario regression,
                                           const protocols::ProtocolSpec& spec) {
  const std::string resolved = resolved_text(regression);
  if (!reload_scenario_text(resolved, spec))
    return Error{ExitCode::invalid_file,
                 file.string() +
                     " was not changed, because the edits would make it invalid; edit it by hand"};
  std::string head;
  for (const std::string& line : split_at(read_file_or_empty(file), '\n')) {
    // A number sign within a value is also in the resolved text.
    const std::size_t start = (' ' + line).find(" #");
    if (start == 0 || (start != std::string::npos && !resolved.contains(line.substr(start))))
      head += line.substr(start) + '\n';
  }
  return write_with_head(file, head, std::move(regression), spec);
}

}  // namespace ordeal::tools
