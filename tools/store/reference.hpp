#pragma once
// How a person names a run that was made before: "raft-partition@17", a run's folder, "@last", or a
// scenario file, with a seed or without.

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace ordeal::tools {

struct RunReference {
  std::filesystem::path folder;       ///< of the stored run; empty: there is none, but
  std::string scenario_file;          ///< this scenario could be run
  std::optional<std::uint64_t> seed;  ///< empty: the first that it is run with
  std::size_t namesakes = 0;          ///< stored runs of that scenario and seed, this one too
};

/// Resolves `text` to a run stored below `runs` or, failing that, to a scenario under any name
/// that find_scenario() accepts with the folders `shared`.
/// Returns nullopt and sets `problem` if it names neither.
std::optional<RunReference> find_reference(const std::string& text,
                                           const std::filesystem::path& runs,
                                           const std::vector<std::string>& shared,
                                           std::string& problem);

}  // namespace ordeal::tools
