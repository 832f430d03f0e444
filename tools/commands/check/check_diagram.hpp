#pragma once
// Implements `sim check FILE --diagram OUT.html`, which draws a history as an HTML diagram.

#include <optional>
#include <string>

#include "tools/commands/check/check_files.hpp"
#include "tools/core/support/usage_error.hpp"

namespace ordeal::tools {

/// Validates the `--diagram` argument. Returns an error if several histories were requested
/// (`many`), if `path` is not a file name, or if it would overwrite the history.
std::optional<UsageError> validate_diagram_path(const std::string& path,
                                                const std::vector<CheckInput>& inputs, bool many);

/// The result of writing a diagram.
struct WrittenDiagram {
  std::string error;  ///< empty on success
  std::string line;   ///< e.g. "diagram  out.html   43 of 2,000 operations"
};

/// Writes the diagram of `file` to the path `path`.
/// REQUIRES: `file.outcome` is `evaluated`.
WrittenDiagram write_diagram(const CheckedFile& file, const std::string& path);

}  // namespace ordeal::tools
