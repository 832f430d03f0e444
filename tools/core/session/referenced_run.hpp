#pragma once
// Resolves run references on the command line, such as "@last", to a scenario, a seed and the saved
// run, if there is one.

#include <optional>
#include <string>
#include <vector>

#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

struct ReferencedRun {
  ValidatedScenario scenario;
  std::uint64_t seed = 1;
  std::optional<StoredRun> stored;
  /// True if a run with this name and seed is saved but its scenario differs, because the file was
  /// edited since or `--set` changed it.
  bool differs_from_saved = false;

  /// Returns a name for printed commands, which unlike `typed` depends on no later run or flag.
  std::string permanent_name(const std::string& typed) const {
    return stored ? stored->folder.string() : typed;
  }
};

/// Resolves `text`, which is a name and seed ("raft-partition@17"), a run directory, "@last", or a
/// scenario file with an optional seed (default: the scenario's first seed). `sets` changes
/// scenario keys, as `--set` does.
Result<ReferencedRun> referenced_run(const std::string& text,
                                     const std::optional<std::string>& runs_dir,
                                     const std::string& color,
                                     const protocols::ProtocolCatalog& specs, Environment& env,
                                     const std::vector<std::string>& sets = {});

/// Makes `run` the one that `sim run` reports for its seed, which may be a control run; see
/// confirm_known_failures(). Performs the run if it is not saved and may be one.
void add_control_overrides(ReferencedRun& run);

/// Prints a warning to `env.err` if `digest`, from a rerun, differs from the saved run's digest.
void warn_if_digest_differs(const ReferencedRun& run, std::uint64_t digest, Environment& env);

/// Returns the directory of saved runs: `flag` if set, else `SIM_RUNS_DIR`, else "runs".
std::string runs_folder(const std::optional<std::string>& flag, const Environment& env);

/// A file named on the command line, either directly or through a run reference.
struct NamedFile {
  std::string file;
  std::optional<std::uint64_t> seed;  ///< set for "FILE@17" without a saved run
};

/// Resolves an argument of a subcommand that takes files. "@last", "raft@17" and a run directory
/// resolve to the file `file_name` in that run's directory; an argument that is not a reference is
/// returned unchanged. Returns error RUN001 if the run does not exist.
Result<NamedFile> named_file(const std::string& argument, const std::string& runs,
                             const std::string& file_name, Environment& env);

/// The scenario files named on a command line.
struct NamedScenarios {
  std::vector<NamedFile> files;
  std::vector<std::string> empty_folders;  ///< directories that contain no scenario
};

/// Applies `named_file()` to each argument. A directory expands to all scenarios under it, sorted
/// by path.
Result<NamedScenarios> named_scenarios(const std::vector<std::string>& arguments,
                                       const std::string& runs, Environment& env);

/// Returns a message such as "there is no scenario below regressions/".
std::string empty_folder_text(const std::string& folder);

/// Reports a run that is spinning (it neither blocks nor ends) and terminates the process.
[[noreturn]] void exit_on_stall(const sim::Failure& failure);

}  // namespace ordeal::tools
