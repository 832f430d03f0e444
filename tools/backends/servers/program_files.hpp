#pragma once
// Handles the programs and script files that the command lines of node groups refer to. A loaded
// scenario names them relative to the working directory.

#include <filesystem>

#include "tools/backends/servers/deployment.hpp"
#include "tools/core/scenario/node_backend.hpp"

namespace ordeal::tools {

/// Returns the hashes of the programs and files that the command lines name, including programs in
/// the text after `sh -c`. Libraries and imported modules are not covered. Files of the same name
/// share one hash.
BinaryHashes hash_program_files(Deployment deployment);

/// Rewrites the relative paths in command lines for a scenario file that is stored in `folder`.
void relocate_program_files(Deployment& deployment, const std::filesystem::path& folder);

}  // namespace ordeal::tools
