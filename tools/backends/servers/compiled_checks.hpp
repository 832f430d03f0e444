#pragma once
// Finds the checks of a compiled test program that a known `FAIL:` line may hide. No control run
// can edit such a program, so its source and its output decide.

#include <optional>
#include <string>

namespace ordeal::tools {

/// Returns a statement that has no `FAIL:` line, and that may have contributed to the exit `code`.
/// `source` is one of CompiledSource::programs, and has printed `output`. It is not parsed
/// completely, so the result only chooses between a pass and an inconclusive run.
std::optional<std::string> unreported_check(const std::string& source, const std::string& output,
                                            int code);

}  // namespace ordeal::tools
