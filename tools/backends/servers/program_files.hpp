#pragma once
// Handles the programs and script files that the command lines of node groups refer to. A loaded
// scenario names them relative to the working directory.

#include <filesystem>

#include "tools/backends/servers/deployment.hpp"
#include "tools/core/scenario/node_backend.hpp"

namespace ordeal::tools {

/// `code` selects the named files, and the source files of the project or the source root.
enum class ProjectFiles : std::uint8_t { all, code };

/// Returns the hashes of the programs and files that the command lines name, including programs in
/// the text after `sh -c`. Installed libraries are not covered. Files of the same name
/// share one hash. By default, a project is hashed as a whole, without its installed dependencies,
/// and an image by its digest.
BinaryHashes hash_program_files(Deployment deployment, ProjectFiles files = ProjectFiles::all);

/// See NodeBackend::hashes_of_run(). The further files are named by their paths from the project or
/// the source root, such as "./lib/store.py".
BinaryHashes hash_files_of_run(const Deployment& deployment, const std::function<void()>& run,
                               const BinaryHashes& earlier);

/// Rewrites the arguments that name files relative to `folder`, which holds the scenario, so that
/// the result does not depend on how the scenario's own path is spelled. Also chooses the default
/// of Deployment::source_root.
void locate_program_files(Deployment& deployment, const std::filesystem::path& folder);

/// Rewrites all relative paths of the host for a scenario file that is stored in `folder`.
void relocate_program_files(Deployment& deployment, const std::filesystem::path& folder);

}  // namespace ordeal::tools
