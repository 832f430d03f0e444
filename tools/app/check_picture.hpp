#pragma once
// Implements `sim check FILE --picture OUT.html`, which draws a history as an HTML diagram.

#include <optional>
#include <string>

#include "tools/app/check_files.hpp"
#include "tools/support/usage_error.hpp"

namespace ordeal::tools {

/// Validates the `--picture` argument. Returns an error if several histories were requested
/// (`many`), if `place` is not a file name, or if it would overwrite the history.
std::optional<UsageError> check_picture_words(const std::string& place,
                                              const std::vector<CheckInput>& inputs, bool many);

/// The result of writing a diagram.
struct WrittenPicture {
  std::string error;  ///< empty on success
  std::string line;   ///< e.g. "picture  out.html   43 of 2,000 operations"
};

/// Writes the diagram of `file` to the path `place`.
/// REQUIRES: `file.outcome` is `evaluated`.
WrittenPicture write_picture(const CheckedFile& file, const std::string& place);

}  // namespace ordeal::tools
