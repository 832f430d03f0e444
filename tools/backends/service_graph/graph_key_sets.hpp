#pragma once
// Derives the keys of `services` and `requests` from protocols/patterns/services/keys.hpp.

#include <vector>

#include "protocols/patterns/services/keys.hpp"
#include "tools/core/scenario/key_set.hpp"

namespace ordeal::tools {

/// Returns the keys of one map of a graph. A service also has those of its node group.
KeySet graph_key_set(const std::vector<protocols::services::GraphKey>& keys, bool is_service);

}  // namespace ordeal::tools
