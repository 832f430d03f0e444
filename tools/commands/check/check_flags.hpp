#pragma once
// Validates the flags of `sim check`, of which `sim record` has a part.

#include <optional>

#include "tools/commands/check/check_files.hpp"
#include "tools/core/cli/invocation.hpp"

namespace ordeal::tools {

/// Validates the flags of `sim check` and fills `request`. Returns the first error, if any.
std::optional<UsageError> read_check_flags(const Invocation& call, CheckRequest& request);

/// Like read_check_flags(), but reads only the flags that choose the checkers and define the
/// semantics of a history.
std::optional<UsageError> read_semantic_flags(const Invocation& call, CheckRequest& request);

}  // namespace ordeal::tools
