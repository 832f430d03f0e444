#pragma once
// Reads the summaries in runs/campaign.sqlite (see store/results_db.hpp), for `sim ui` and `sim
// list runs`. The cost does not depend on the number of runs. A missing database is an empty
// campaign; other failures throw SqliteError. Times are in milliseconds since the Unix epoch, and
// seeds are strings, because a JSON number cannot hold 64 bits.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// Returns the campaign in the folder `runs`, or only the part for `scenario` if that is not empty:
/// - "sweeps": the newest 500, newest first, with their counts by verdict, their "coverage", and a
///   "status" of "running", "finished" or "stopped";
/// - "failures": one entry per scenario and cause over all sweeps, last seen first, with the
/// "seeds" of
///   the latest "sweep" that have a report;
/// - "total": the number of sweeps and runs.
Json read_campaign(const std::filesystem::path& runs, const std::string& scenario = "");

/// Returns the text of the scenario that `seed` ran in a sweep, or nullopt if it was not recorded.
std::optional<std::string> read_sweep_scenario(const std::filesystem::path& runs,
                                               std::uint64_t sweep, std::uint64_t seed);

}  // namespace ordeal::tools
