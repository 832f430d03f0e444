#pragma once
// The parts of the project templates that `sim new` and `sim init` share.

#include <filesystem>
#include <ostream>

#include "tools/core/support/copied_folder.hpp"
#include "tools/core/support/environment.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Returns the folder of bundled data that holds templates/ and actions/, or an error if there is
/// none. The functions below take it as `shared`.
Result<std::filesystem::path> find_template_root(const Environment& env);

/// Returns the substitutions that a workflow needs: the version, and the description of this
/// installation that tools/package/package.cmake recorded.
Renames workflow_renames(const std::filesystem::path& shared);

/// If this installation names no repository, prints that the workflow needs a source for Ordeal.
void print_workflow_advice(const std::filesystem::path& shared, std::ostream& out);

}  // namespace ordeal::tools
