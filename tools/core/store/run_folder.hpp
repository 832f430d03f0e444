#pragma once
// Stores a run on disk so that it can be replayed, inspected and shared. The directory
// runs/<scenario>/<seed>/ contains:
//
//   scenario.yaml   the self-contained scenario: all defaults, --set, overrides and seed
//   run.json        the manifest: the run's inputs and its result
//   report.txt      the exact terminal output
//   history.jsonl   the client history, readable by `sim check`
//   report.html     the report with diagrams, if the run did not pass
//   minimal.yaml    for a violation, the smallest counterexample found
//   events.jsonl    the trace (see events_file.hpp), if the run did not pass; otherwise it
//                   is regenerated on demand, since the arguments determine the run
//
// runs/latest is a symbolic link to the newest run. Directories are created atomically. A run never
// overwrites a run with different arguments; it is stored as runs/<scenario>/<seed>-<hash prefix>
// instead. If the same arguments give another run, because the code has changed, a saved failure
// moves to <seed>.<digest prefix>.

#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/run/run.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/store/events_file.hpp"
#include "tools/core/support/folder_draft.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

inline constexpr const char* kHtmlReportFile = "report.html";
/// The name of the counterexample file in a run's directory.
inline constexpr const char* kCounterexampleFile = "minimal.yaml";

/// Entries of runs/ that are not the folder of a scenario. For a run that has no folder, the target
/// of the link is its reference "/FILE@SEED".
inline constexpr const char* kLatestLink = "latest";
inline constexpr const char* kDatabaseFile = "campaign.sqlite";
inline constexpr const char* kCampaignsFolder = "campaigns";

/// Returns a self-contained scenario for one run, with `seed` set and `overrides` merged in. Two
/// runs have the same hash exactly when their inputs are the same, regardless of which file and
/// flags specified them.
Scenario single_run_scenario(const Scenario& scenario, std::uint64_t seed,
                             const sim::Overrides& overrides);

/// The data to store for a finished run. Does not own its references.
struct RunToSave {
  const RunRecord& record;
  /// Null if the run crashed its process or the history is not available yet.
  const checkers::History* history;
  const std::vector<std::string>& arguments;  ///< the command line; informational
  std::string scenario_file;                  ///< the path as the user gave it
  std::string report;
  std::optional<sim::Time> before_failure = {};  ///< See instant_before_failure().
};

/// Writes the directory of one run.
class RunFolder {
 public:
  /// Starts a draft directory under `runs`. A failure is reported by status() and keep().
  RunFolder(std::filesystem::path runs, const Scenario& scenario, std::uint64_t seed,
            const sim::Overrides& overrides);

  /// Returns the final location, e.g. "runs/raft/17".
  const std::filesystem::path& path() const { return draft_.destination(); }
  /// Returns the name by which commands refer to the run, e.g. "raft@17".
  std::string reference() const;

  /// To store the trace, call begin_events(), add_event() for each event in order, and
  /// finish_events(). If the run was cut short or writing failed (e.g. the disk is full),
  /// finish_events() returns false and the run is stored without its trace.
  void begin_events();
  void add_event(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names);
  bool finish_events(std::uint64_t digest, bool was_cut_short);

  /// Adds a file beyond the standard ones.
  void add_file(const std::string& name, const std::string& contents) {
    draft_.write(name, contents);
  }

  /// Writes the remaining files, moves the folder into place and, if `is_newest`, points
  /// runs/latest at it. An existing folder is replaced only on success. If the same run was saved
  /// before, its minimal.yaml and any files that the user added are preserved.
  Status keep(const RunToSave& run, bool is_newest);

  /// Returns the folder to which keep() has moved an earlier failure, if any.
  const std::optional<std::filesystem::path>& displaced() const { return displaced_; }
  /// Returns the first error in writing the draft.
  const Status& status() const { return draft_.status(); }

 private:
  Status displace_other_failure(const RunRecord& record);

  const std::filesystem::path runs_;
  const Scenario scenario_;  // the result of single_run_scenario()
  FolderDraft draft_;
  std::optional<std::filesystem::path> displaced_;
  std::ofstream events_file_;
  std::optional<EventsWriter> events_;
};

/// Converts a scenario name to a directory name of letters, digits, '.', '-' and '_'.
/// REQUIRES: `scenario` is not empty.
std::string folder_name(const std::string& scenario);

/// Returns the folder below `runs` for all runs of a scenario. A name that the store uses itself
/// gets a '+', which no scenario name contains: the scenario "latest" is kept in runs/latest+.
std::filesystem::path scenario_folder(const std::filesystem::path& runs, const std::string& name);

/// Returns the directory in which `run` is or would be stored.
/// REQUIRES: `run` was returned by single_run_scenario().
std::filesystem::path run_folder(const std::filesystem::path& runs, const Scenario& run);

/// Points runs/latest at `folder`, a run directory under `runs`.
Status update_latest_link(const std::filesystem::path& runs, const std::filesystem::path& folder);

/// The contents of a stored run's manifest.
struct StoredRun {
  std::filesystem::path folder;
  std::string scenario;
  std::string scenario_file;
  std::string source_text;  ///< The contents that `scenario_file` had. Empty in version 0.3.
  std::filesystem::path unshrunk_run;  ///< The folder whose minimal.yaml was run, if any.
  std::vector<std::string> arguments;  ///< The command line that produced the run.
  /// Those of `scenario_file` and of `--set`. Version 0.3 did not record them.
  std::optional<std::vector<std::string>> stated_settings;
  std::uint64_t seed = 0;
  std::uint64_t digest = 0;
  std::uint64_t scenario_hash = 0;  ///< hash of scenario.yaml; see single_run_scenario()
  std::uint64_t events = 0;
  std::string sim;  ///< the version of `sim` that produced the run
  std::string verdict;
  std::string code;                         ///< The code of RunRecord::key.
  std::string violated;                     ///< The check of RunRecord::key.
  std::string cause;                        ///< Its cause. Empty in version 0.3.
  std::optional<sim::Time> before_failure;  ///< See RunToSave.
  bool is_nondeterministic = false;         ///< true if the same arguments do not reproduce the run
  sim::Overrides control_overrides;         ///< Not in scenario.yaml; see ChoiceResult.
  BinaryHashes binaries;                    ///< See NodeBackend::binary_hashes().

  std::filesystem::path scenario_yaml() const { return folder / "scenario.yaml"; }
  std::filesystem::path history_file() const { return folder / "history.jsonl"; }
  std::filesystem::path events_file() const { return folder / "events.jsonl"; }
};

/// Reads `folder`/run.json. Returns error RUN001 if it is missing or invalid.
Result<StoredRun> read_run(const std::filesystem::path& folder);

}  // namespace ordeal::tools
