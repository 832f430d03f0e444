#pragma once
// Shrinks a failing run to a minimal counterexample and saves it as a scenario file in the run's
// directory.

#include <optional>
#include <string>

#include "tools/app/referenced_run.hpp"
#include "tools/search/shrink.hpp"
#include "tools/support/exit_code.hpp"

namespace ordeal::tools {

inline constexpr const char* kSmallFile = "small.yaml";

/// Returns the file's contents: a two-line descriptive comment followed by the scenario in compact
/// form.
std::string small_file_text(const ShrinkResult& small, const protocols::ProtocolSpec& spec);

/// Returns the scenario that an earlier search wrote to `file`, or nullopt if it is missing or
/// invalid.
std::optional<Scenario> read_small_file(const std::string& file,
                                        const protocols::ProtocolSpec& spec);

/// Returns the number of hardware threads (at least 1), which is the number of processes a search
/// may use.
int processors();

/// The smallest run that fails as this violation did, if about a second finds one. The search
/// starts from `known`, the result of an earlier one, if that still fails in the same way.
std::optional<ShrinkResult> quick_small_run(const Scenario& run,
                                            const protocols::ProtocolSpec& spec,
                                            const RunRecord& failure,
                                            std::optional<Scenario> known = {});

/// A minimal counterexample and the path it was written to.
struct SmallFile {
  std::string file;
  ShrinkResult small;
};

/// Shrinks `run` and writes the minimal counterexample to `file`. If `file` is empty, writes to the
/// run's directory, or to the current directory if the run is not saved. An existing file is the
/// starting point of the search, and each improvement is written immediately. On failure or
/// interruption, sets `exit` and returns nullopt; errors are printed.
std::optional<SmallFile> find_small_file(const ReferencedRun& run, const std::string& reference,
                                         std::string file, Environment& env, ExitCode& exit);

}  // namespace ordeal::tools
