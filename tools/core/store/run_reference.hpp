#pragma once
// Resolves a user's reference to a run: "raft-partition@17", a run directory, "@last", or a
// scenario file with or without a seed.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// A resolved reference: either a stored run or a scenario file to run.
struct RunReference {
  std::filesystem::path folder;       ///< the stored run; empty if there is none
  std::string scenario_file;          ///< set if `folder` is empty
  std::optional<std::uint64_t> seed;  ///< if unset, the scenario's first seed
  std::size_t matching_runs = 0;  ///< stored runs with this scenario and seed, including this one
};

/// Resolves `text` to a run stored below `runs` or, failing that, to a scenario under any name
/// that find_scenario() accepts with the folders `shared`.
/// Returns error RUN001 if it names neither.
Result<RunReference> find_reference(const std::string& text, const std::filesystem::path& runs,
                                    const std::vector<std::string>& shared);

}  // namespace ordeal::tools
