#pragma once
// Finds the checks of a compiled test program that a known `FAIL:` line may hide. No control run
// can edit such a program, so its source and its output decide.

#include <optional>
#include <string>

namespace ordeal::tools {

/// Returns the condition of a check that has no `FAIL:` line, and that may have contributed to the
/// exit `code`. `source` is one of CompiledSource::programs. It has printed `output`, which
/// contains `known_line`.
std::optional<std::string> unreported_check(const std::string& source,
                                            const std::string& known_line,
                                            const std::string& output, int code);

}  // namespace ordeal::tools
