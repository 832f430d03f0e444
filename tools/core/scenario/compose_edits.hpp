#pragma once
// A regression refers to its project's compose file, and so becomes invalid if that file moves or
// loses a service. The module analysis/shrink implements this header.

#include <optional>

#include "tools/core/scenario/load.hpp"

namespace ordeal::tools {

/// Returns the tree of `regression` with the compose file and the node groups of its
/// `guards.source`. Its faults and its guard follow renamed services. Returns nullopt if the source
/// cannot be loaded, or still has that compose file and all those groups.
/// REQUIRES: `regression` has the keys `guards` and `compose`.
std::optional<Value> follow_compose_edits(const Document& regression,
                                          const protocols::ProtocolCatalog& specs,
                                          LoadOptions options);

}  // namespace ordeal::tools
