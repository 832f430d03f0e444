#pragma once
// Implements `sim check FILE --diagram OUT.html`, which draws a history as an HTML diagram.

#include <optional>
#include <string>

#include "tools/commands/check/check_files.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Validates the `--diagram` argument. Returns an error if several histories were requested
/// (`many`), if `path` is not a file name, or if it would overwrite the history.
Status validate_diagram_path(const std::string& path, const std::vector<CheckInput>& inputs,
                             bool many);

/// Writes the diagram of `file` to `path`, and returns a line such as
/// "diagram  out.html   43 of 2,000 operations".
/// REQUIRES: `file.outcome` is `evaluated`.
Result<std::string> write_diagram(const CheckedFile& file, const std::string& path);

}  // namespace ordeal::tools
