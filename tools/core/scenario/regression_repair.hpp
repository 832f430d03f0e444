#pragma once
// A regression becomes invalid if its compose file moves or loses a service, or if its protocol is
// renamed or rejects its settings. The module analysis/shrink implements this header.

#include <optional>

#include "tools/core/scenario/load.hpp"

namespace ordeal::tools {

/// Returns the tree of `regression` with the edits of its `guards.source` that it needs to be
/// valid. Its faults and its guard follow renamed services. Returns nullopt if the source cannot be
/// loaded, or has no such edit.
/// REQUIRES: `regression` has the key `guards`.
std::optional<Value> repair_regression(const Document& regression,
                                       const protocols::ProtocolCatalog& specs,
                                       LoadOptions options);

}  // namespace ordeal::tools
