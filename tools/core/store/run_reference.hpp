#pragma once
// Resolves a user's reference to a run: "raft-partition@17", a run directory, "@last", or a
// scenario file with or without a seed.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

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
/// Returns nullopt and sets `problem` if it names neither.
std::optional<RunReference> find_reference(const std::string& text,
                                           const std::filesystem::path& runs,
                                           const std::vector<std::string>& shared,
                                           std::string& problem);

}  // namespace ordeal::tools
