#pragma once
// Relates a regression to the scenario file in which its failure was found. The regression has its
// own copy of that scenario, because a later edit, such as a larger buffer, could hide the bug. But
// a program with a renamed flag or a reworded log no longer starts under that copy. The regression
// then takes over as few of the edited keys as it needs.

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Sets `guards.source` and `guards.source_keys` of a regression that will be written to `folder`.
/// If `file` is a regression, its source is used. Does nothing for a file outside the project, that
/// is, outside the working directory and the parent of `folder`.
/// If `former_text` is a scenario, it is what `file` held when the failure was found. The changes
/// since then count as edits.
void record_source(Scenario& regression, const std::filesystem::path& file,
                   const std::filesystem::path& folder, const std::string& former_text = "");

/// Returns the input of fuzzer_like() that repeats the `sim fuzz` command which found the bug. The
/// keys `fixed` have the values of the original scenario. Returns nullopt if there was no such
/// command. External programs also need `guards.source`, from which the fuzzer takes its faults and
/// its time scale. REQUIRES: `guards->original` is set.
std::optional<Scenario> fuzzed_scenario(const Scenario& regression, std::vector<std::string> fixed);

/// Returns true if `scenario` has a fault, a generator of faults or a fault step.
bool has_faults(const Scenario& scenario);

/// The edits of `guards.source` since record_source().
class SourceEdits {
 public:
  /// Returns nullopt if the regression has no source, or if that file is missing or invalid.
  /// A file that has moved is recognized by its keys. The source takes the regression's values for
  /// the unedited keys that fit its groups and faults, and then the `--set` options `sets`.
  /// REQUIRES: `regression` outlives the result.
  static std::optional<SourceEdits> load(const Scenario& regression,
                                         const std::vector<std::string>& sets);

  const std::string& file() const { return source_.location.file; }
  /// Returns the keys that describe the system and have been added, changed or removed, e.g.
  /// "nodes.db.env.PORT". A renamed group appears under its new name. Includes the phases of
  /// `time` that have become longer.
  const std::vector<std::string>& keys() const { return keys_; }
  /// Returns the regression with the programs that the source names now, e.g. "build/server" for
  /// "server", but with its own flags. Returns nullopt if none has moved.
  std::optional<Scenario> with_moved_programs() const;
  /// Returns true if anything that affects a run has been edited, such as a fault or `time`.
  bool is_edited() const { return is_edited_; }

  /// Returns the regression with the source's values of `keys` and its new known failures, which
  /// never cover the guarded failure. The faults and the guard follow a renamed group or test
  /// command. Returns nullopt if the result is invalid.
  std::optional<Scenario> apply(const std::vector<std::string>& keys) const;

  /// Returns the regression with the whole source as its saved run and its original scenario. If
  /// the source has no faults, as is usual with `sim fuzz`, it gets those of the regression,
  /// or random ones of their kinds. Returns nullopt if neither fits.
  std::optional<Scenario> whole_source() const;
  const Scenario& source() const { return source_; }
  bool has_source_faults() const { return has_faults(source_); }
  /// Returns the `--set` options that do not fit the edited source.
  const std::vector<std::string>& unfit_sets() const { return unfit_sets_; }
  /// Returns the result of move_own_values().
  const std::vector<std::string>& unclear_keys() const { return unclear_keys_; }

 private:
  SourceEdits(const Scenario& regression, Scenario source, const std::vector<std::string>& sets);

  void remove_current_keys();

  const Scenario& regression_;
  Scenario source_;
  std::map<std::string, std::string> renamed_groups_;  // The new name for each old one.
  std::vector<std::string> keys_;
  std::vector<std::string> unfit_sets_;
  std::vector<std::string> unclear_keys_;
  bool is_edited_ = false;
};

}  // namespace ordeal::tools
