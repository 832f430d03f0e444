#pragma once
// Captures the stderr of the user's programs. It is too verbose to show normally, but helps to
// diagnose a failed recording.

#include <sys/types.h>

#include <string>
#include <vector>

#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {

/// Returns the last few distinct lines that follow `offset` in the open file `file`. Control
/// characters are replaced by '?'.
std::vector<std::string> last_lines(int file, off_t offset = 0);

/// Formats `lines` as a suffix for an error message, e.g. "; its output: one | two". Returns an
/// empty string if there are no lines.
std::string quoted_output(const std::vector<std::string>& lines);

/// Opens an unlinked temporary file, to which programs can append their output.
Descriptor open_capture_file();

}  // namespace ordeal::tools
