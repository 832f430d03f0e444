#pragma once
// Completes command lines from the table of subcommands. The scripts for bash and zsh, in
// tools/package/, only pass the words to `sim --complete`. Completion loads no module.

#include "tools/core/cli/invocation.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// `sim --complete WORD...` prints completions(), one per line.
inline constexpr const char* kCompleteFlag = "--complete";

/// Returns the sorted completions of the last of `words`, which may be an empty string. The words
/// follow the program's name. A path is completed up to its next slash.
Args completions(const Args& words, const protocols::ProtocolCatalog& specs,
                 const Environment& env);

/// The entry point of `sim completion`.
Result<ExitCode> print_completion_script(const Invocation& call);

}  // namespace ordeal::tools
