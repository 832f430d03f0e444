#pragma once
// What a run leaves on disk, so that it can be run again, read and sent: runs/<scenario>/<seed>/
//   scenario.yaml   the run alone: every default, --set, override and the seed are in it
//   run.json        the manifest: what was run and what came of it
//   report.txt      exactly what the terminal showed
//   history.jsonl   what the clients did; `sim check` reads it
//   report.html     of a run that did not pass: the same as a picture, for a browser
//   small.yaml      of a violation: the smallest run found that breaks the same claim
//   events.jsonl    of a run that did not pass, everything that happened, see events_file.hpp;
//                   that of any other is made again by whoever asks: a run is its arguments
// and runs/latest, a link to the newest. Folders appear whole or not at all. A run never takes the
// place of another: where one with other arguments stands already, it is runs/<scenario>/<seed>-
// and the beginning of a hash of its own arguments.

#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/report/run_record.hpp"
#include "tools/run/run.hpp"
#include "tools/store/events_file.hpp"
#include "tools/store/folder_draft.hpp"

namespace ordeal::tools {

inline constexpr const char* kPictureFile = "report.html";

/// Entries of runs/ that are not the folder of a scenario.
inline constexpr const char* kLatestLink = "latest";
inline constexpr const char* kCampaignFile = "campaign.sqlite";

/// One run as a scenario of its own: it has that seed, and these overrides beside its own. Its hash
/// is the same for two runs exactly if the same was to be run, whatever file and flags said so.
Scenario alone(const Scenario& scenario, std::uint64_t seed, const sim::Overrides& overrides);

/// What a finished run is kept as. Borrows.
struct KeptRun {
  const RunRecord& record;
  /// Null: the run took its process with it, or its history is yet to come.
  const checkers::History* history;
  const std::vector<std::string>& arguments;  ///< of the command line, for people
  std::string scenario_file;                  ///< as the user wrote it
  std::string report;
};

/// A run's folder, while it is written.
class RunFolder {
 public:
  /// Begins one below `runs`. See error().
  RunFolder(std::filesystem::path runs, const Scenario& scenario, std::uint64_t seed,
            const sim::Overrides& overrides);

  /// Where it will stand: "runs/raft/17".
  const std::filesystem::path& place() const { return draft_.place(); }
  /// How commands name it: "raft@17".
  std::string reference() const;

  /// Takes the events of the run, from the first to the last, and then its digest. If it was cut
  /// short, or there is no room for them, the run is kept without, and the answer is false.
  void begin_events();
  void add_event(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names);
  bool finish_events(std::uint64_t digest, bool was_cut_short);

  /// One file more, beside those that every run has.
  void add_file(const std::string& name, const std::string& contents) {
    draft_.write(name, contents);
  }

  /// Writes all the rest, puts the folder in its place and points runs/latest at it, if it is the
  /// newest. What was there stays until then, and when anything fails. If the same run was kept
  /// before, its small.yaml and any files that the user added are preserved.
  void keep(const KeptRun& run, bool is_newest);

  /// What failed, in words; empty while all is well.
  const std::string& error() const { return draft_.error(); }

 private:
  const std::filesystem::path runs_;
  const Scenario scenario_;  // alone
  FolderDraft draft_;
  std::ofstream events_file_;
  std::optional<EventsWriter> events_;
};

/// The scenario's name as a folder's: letters, digits, '.', '-' and '_'. Requires that it has one.
std::string folder_name(const std::string& scenario);

/// Returns the folder below `runs` for all runs of a scenario. A name that the store uses itself
/// gets a '+', which no scenario name contains: the scenario "latest" is kept in runs/latest+.
std::filesystem::path scenario_folder(const std::filesystem::path& runs, const std::string& name);

/// Where this run is kept, or would be. Requires a scenario from alone().
std::filesystem::path run_folder(const std::filesystem::path& runs, const Scenario& run);

/// Points runs/latest at a run's folder, which is below `runs`. Empty, or what failed.
std::string point_latest(const std::filesystem::path& runs, const std::filesystem::path& place);

/// A manifest, read back.
struct StoredRun {
  std::filesystem::path folder;
  std::string scenario;
  std::string scenario_file;
  std::uint64_t seed = 0;
  std::uint64_t digest = 0;
  std::uint64_t scenario_hash = 0;  ///< of scenario.yaml: see alone()
  std::uint64_t events = 0;
  std::string sim;  ///< the version that made it
  std::string verdict;
  bool is_recorded = false;  ///< another run with its arguments would be another one

  std::filesystem::path scenario_yaml() const { return folder / "scenario.yaml"; }
  std::filesystem::path history_file() const { return folder / "history.jsonl"; }
  std::filesystem::path events_file() const { return folder / "events.jsonl"; }
};

/// Reads folder/run.json. Empty, and `problem` says why, when it is not there or not a manifest.
std::optional<StoredRun> read_run(const std::filesystem::path& folder, std::string& problem);

}  // namespace ordeal::tools
