#pragma once
// Shrinks a failing run to a minimal counterexample and saves it as a scenario file in the run's
// directory.

#include <optional>
#include <string>

#include "tools/analysis/shrink/shrink.hpp"
#include "tools/core/session/referenced_run.hpp"
#include "tools/core/session/run_config.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Returns the contents of a counterexample file: a descriptive comment followed by the
/// scenario in compact form.
std::string counterexample_file_text(const ShrinkResult& counterexample,
                                     const protocols::ProtocolSpec& spec);

/// Returns the scenario that an earlier search wrote to `file`, or nullopt if it is missing or
/// invalid.
std::optional<Scenario> read_counterexample_file(const std::string& file,
                                                 const protocols::ProtocolSpec& spec);

/// Marks `counterexample` as minimal if it equals `saved`, and a finished search wrote that file.
void restore_minimality(const Scenario& saved, ShrinkResult& counterexample);

/// Shrinks `run`, whose record is `failure`, within a budget of about one second. Returns the
/// smallest counterexample found, or nullopt if none reproduced the violation. `known` is the
/// result of an earlier search; it is the starting point if it still has the same violation.
std::optional<ShrinkResult> quick_shrink(const Scenario& run, const protocols::ProtocolSpec& spec,
                                         const RunRecord& failure, std::optional<Scenario> known,
                                         int processes);

/// Returns true if a report may look for a counterexample of this failure unasked. Each candidate
/// of a stall takes seconds, and a run with fewer operations has other average costs.
bool is_quickly_shrinkable(const RunRecord& record);

/// Returns the directory of a saved run, by a name that remains valid when the link `latest` moves
/// to another run. REQUIRES: `run.stored` is set.
std::filesystem::path folder_of_run(const ReferencedRun& run);

/// Returns the file to which `sim shrink` writes by default: in the run's directory, or in the
/// current directory if the run is not saved.
std::string counterexample_path(const ReferencedRun& run);

/// A counterexample and the path it was written to.
struct CounterexampleFile {
  std::string file;
  ShrinkResult counterexample;
  std::uint64_t original_operations = 0;  ///< in the run that was shrunk
};

/// Implements `sim shrink`. `reference` names the run in messages, e.g. "raft@17".
/// Shrinks `run` with `flags.jobs` processes, shows `flags.progress`, and writes the counterexample
/// to `file`. If `file` is empty, writes to counterexample_path(). An existing file is the starting
/// point of the search, and each improvement is written immediately. After an interrupt,
/// returns the best result so far, if there is one. A run whose trace is no longer the saved one
/// gets a warning and counts as not saved.
Result<CounterexampleFile> shrink_to_file(const ReferencedRun& run, const std::string& reference,
                                          std::string file, const RunFlags& flags,
                                          Environment& env);

}  // namespace ordeal::tools
