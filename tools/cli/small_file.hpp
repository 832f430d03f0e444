#pragma once
// The smallest run of a failure, as a file in the folder of the run that it explains.

#include <optional>
#include <string>

#include "tools/cli/exit_code.hpp"
#include "tools/cli/referenced_run.hpp"
#include "tools/search/shrink.hpp"

namespace ordeal::tools {

inline constexpr const char* kSmallFile = "small.yaml";

/// A scenario in brief, below two lines on what it is.
std::string small_file_text(const Shrunk& small, const protocols::Room& room);

/// Returns the scenario that an earlier search wrote to `file`, or nullopt if it is missing or
/// invalid.
std::optional<Scenario> read_small_file(const std::string& file, const protocols::Room& room);

/// How many processes a search may take.
int processors();

/// The smallest run that fails as this violation did, if about a second finds one. The search
/// starts from `known`, the result of an earlier one, if that still fails in the same way.
std::optional<Shrunk> quick_small_run(const Scenario& run, const protocols::Room& room,
                                      const RunRecord& failure, std::optional<Scenario> known = {});

struct SmallFile {
  std::string file;
  Shrunk small;
};

/// The smallest run that fails as the one that `reference` names, written to `file` or, where that
/// is empty, into the folder of the run, or beside the user. What stands there already is the
/// beginning of the search, and each improvement is written at once. Empty, with `exit` and what is
/// wrong told, when there is none.
std::optional<SmallFile> find_small_file(const ReferencedRun& run, const std::string& reference,
                                         std::string file, Surroundings& around, ExitCode& exit);

}  // namespace ordeal::tools
