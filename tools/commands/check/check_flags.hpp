#pragma once
// Validates the flags of `sim check`, of which `sim record` has a part.

#include <optional>

#include "tools/commands/check/check_files.hpp"
#include "tools/core/cli/invocation.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// Validates the flags of `sim check` and fills `request`.
Status read_check_flags(const Invocation& call, CheckRequest& request);

/// Like read_check_flags(), but reads only the flags that choose the checkers and define the
/// semantics of a history.
Status read_semantic_flags(const Invocation& call, CheckRequest& request);

}  // namespace ordeal::tools
